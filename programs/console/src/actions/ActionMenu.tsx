import {
  Divider,
  Dropdown,
  DropdownGroup,
  DropdownItem,
  DropdownList,
  MenuToggle,
} from '@patternfly/react-core';
import EllipsisIcon from '@patternfly/react-icons/dist/esm/icons/ellipsis-v-icon';
import { Fragment, type ReactNode, useState } from 'react';
import { DebugMenu } from '../debug/DebugMenu';
import type { ModuleView } from '../live/moduleView';
import type { Action } from './action';
import { useAction } from './useAction';
import './actions.css';

export interface ActionGroup {
  label?: string;
  actions: Action[];
  /** An entry before the actions, which opens a page. */
  link?: ReactNode;
}

interface Props {
  /** The accessible name, which must contain the text. */
  label: string;
  /** Without a text, the toggle is an icon. */
  text?: string;
  view: ModuleView;
  groups: ActionGroup[];
  /** Absent in the menu for all nodes. */
  node?: string;
}

export function ActionMenu({ label, text, view, groups, node }: Props) {
  const [isOpen, setOpen] = useState(false);
  return (
    <Dropdown
      className="sk-action-menu"
      isOpen={isOpen}
      onOpenChange={setOpen}
      onSelect={() => setOpen(false)}
      shouldFocusToggleOnSelect
      isScrollable
      maxMenuHeight="min(38rem, 70vh)"
      popperProps={{ position: 'end', preventOverflow: true }}
      toggle={(ref) => (
        <MenuToggle
          ref={ref}
          aria-label={label}
          variant={text ? 'plainText' : 'plain'}
          size="sm"
          icon={text ? undefined : <EllipsisIcon />}
          isExpanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {text}
        </MenuToggle>
      )}
    >
      {groups.map((group, index) => (
        <Fragment key={index}>
          <DropdownGroup label={group.label} labelHeadingLevel="h4">
            <DropdownList>
              {group.link}
              {group.actions.map((action) => (
                <Item key={action.values?.arbiter ?? action.kind} action={action} view={view} />
              ))}
            </DropdownList>
          </DropdownGroup>
          <Divider />
        </Fragment>
      ))}
      <DebugMenu target={{ module: view.module, node }} />
    </Dropdown>
  );
}

function Item({ action, view }: { action: Action; view: ModuleView }) {
  const { label, reason, open } = useAction(action, view);
  return (
    <DropdownItem isAriaDisabled={reason !== undefined} description={reason} onClick={open}>
      {label}
    </DropdownItem>
  );
}
