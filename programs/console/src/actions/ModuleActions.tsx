import { DropdownItem } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { type ModuleView, needsFirstStart } from '../live/moduleView';
import { useSetup } from '../protection/useSetup';
import { useHasRole } from '../session/role';
import type { Action, Kind } from './action';
import { ActionButton } from './ActionButton';
import { ActionMenu } from './ActionMenu';

/** The actions of a module on all its nodes. */
export function ModuleActions({ view, isCompact }: { view: ModuleView; isCompact?: boolean }) {
  const { t } = useTranslation('actions');
  const { module } = view;
  const navigate = useNavigate();
  const { wizard, protectionActions } = useSetup(view);
  const isAdmin = useHasRole('ADMIN');
  const hasNodes = view.nodes.length > 0;
  if (!useHasRole('CONTROL') || (!hasNodes && !view.replica)) return null;
  const action = (kind: Kind): Action => ({ kind, module, node: '' });
  const link = <DropdownItem onClick={() => navigate(wizard)}>{t('configure')}</DropdownItem>;
  const changes = [
    ...(view.layout?.virtualIps.length ? [action('setVip')] : []),
    ...(view.layout?.replication ? [action('addDirectory')] : []),
    action('update'),
    action('undoUpdate'),
  ];
  const isNew = needsFirstStart(view);
  const work: Kind[] = [];
  if (!view.isUnderRepair) work.push(view.isInMaintenance ? 'maintenanceOff' : 'maintenanceOn');
  if (view.layout?.replication && !isNew) work.push('repair');
  return (
    <div className="sk-actions">
      {isNew && !isCompact && (
        <ActionButton action={action('firstStart')} view={view} variant="primary" />
      )}
      <ActionMenu
        label={t('moduleMenu', { module })}
        text={isCompact ? undefined : t('allNodes')}
        view={view}
        groups={
          hasNodes
            ? [
                { actions: [action(isNew ? 'firstStart' : 'startAll'), action('stopAll')] },
                { actions: work.map(action) },
                ...(isAdmin ? [{ link, actions: [...changes, ...protectionActions] }] : []),
              ]
            : []
        }
      />
    </div>
  );
}
