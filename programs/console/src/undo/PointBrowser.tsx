import {
  Breadcrumb,
  BreadcrumbItem,
  Button,
  Checkbox,
  ToggleGroup,
  ToggleGroupItem,
} from '@patternfly/react-core';
import { Tbody, Td, Tr } from '@patternfly/react-table';
import { useQuery } from '@tanstack/react-query';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, result } from '../api/client';
import type { Schema } from '../api/types';
import { DataTable } from '../module/DataTable';
import { useTab } from '../module/tab';
import { usePaging } from '../module/usePaging';
import { FilesCommand } from '../replica/PointActions';
import { formatBytes } from '../ui/format';
import { Loaded } from '../ui/Loaded';
import { Time } from '../ui/Time';
import { DownloadButton } from './DownloadButton';
import {
  ancestry,
  firstListing,
  isBelow,
  isPastable,
  type Item,
  printable,
  toggled,
} from './files';

const VIEWS = ['files', 'changes'] as const;
const TYPES = ['directory', 'link', 'other'] as const;
const CHANGES = ['added', 'changed', 'deleted'] as const;

type View = (typeof VIEWS)[number];

/** The files of a recovery point or the changes since, and the command that restores a selection. */
export function PointBrowser({ point }: { point: string }) {
  const { t } = useTranslation('undo');
  const { module, via, layout } = useTab();
  const [view, setView] = useState<View>('files');
  const [opened, setOpened] = useState<string>();
  const [selected, setSelected] = useState<string[]>([]);
  const query = useQuery({
    queryKey: ['point-files', module, point, view, opened],
    queryFn: async ({ signal }) => {
      const list = (path: string) =>
        result(
          api(via.name).GET(`/modules/{module}/point/${view}`, {
            params: { path: { module }, query: { point, path } },
            signal,
          }),
        );
      if (view === 'files' && !opened)
        return firstListing(list, layout?.replication?.directories ?? []);
      const path = opened ?? '/';
      return { ...(await list(path)), path };
    },
    // A comparison reads the attributes of all files, so only the user repeats it.
    refetchOnReconnect: false,
    gcTime: 0,
  });
  const directory = query.data?.path ?? opened ?? '/';
  return (
    <>
      <ToggleGroup aria-label={t('browser.views')} className="sk-module-views">
        {VIEWS.map((each) => (
          <ToggleGroupItem
            key={each}
            text={t(`browser.${each}`)}
            isSelected={each === view}
            onChange={() => setView(each)}
          />
        ))}
      </ToggleGroup>
      <Breadcrumb aria-label={t('browser.directory')}>
        {ancestry(directory).map(({ name, path }) => (
          <BreadcrumbItem key={path}>
            <Button
              variant="link"
              isInline
              aria-current={path === directory || undefined}
              onClick={() => setOpened(path)}
            >
              <bdi>{printable(name)}</bdi>
            </Button>
          </BreadcrumbItem>
        ))}
      </Breadcrumb>
      {view === 'changes' && (
        <p className="sk-subtle">
          {t('browser.compared')}{' '}
          <Button
            variant="link"
            isInline
            isAriaDisabled={query.isFetching}
            onClick={() => query.refetch()}
          >
            {t('browser.refresh')}
          </Button>
        </p>
      )}
      <Loaded query={query}>
        {(listing) => (
          <Listing
            key={view + directory}
            {...{ point, view, listing, directory, selected }}
            onOpen={setOpened}
            onToggle={(path) => setSelected(toggled(selected, path))}
          />
        )}
      </Loaded>
      <FilesCommand module={module} source="point" point={point} only={selected} />
      {selected.length > 0 && (
        <div>
          <Button variant="link" isInline onClick={() => setSelected([])}>
            {t('browser.clear')}
          </Button>
        </div>
      )}
    </>
  );
}

interface RowProps {
  point: string;
  view: View;
  directory: string;
  selected: string[];
  onOpen: (path: string) => void;
  onToggle: (path: string) => void;
}

function Listing({
  listing: { files, truncated },
  ...props
}: RowProps & { listing: Schema<'PointFiles'> }) {
  const { t } = useTranslation(['undo', 'module']);
  const { view } = props;
  const { page, pager } = usePaging(files);
  if (files.length === 0) return <p role="status">{t(`browser.empty.${view}`)}</p>;
  const columns = [t('module:column.path'), t('browser.content'), t('module:column.modified')];
  return (
    <>
      <DataTable
        label={t(`browser.${view}`)}
        columns={[
          ...columns,
          ...(view === 'changes' ? [t('browser.change')] : []),
          t('browser.archive'),
        ]}
      >
        <Tbody>
          {page.map((item, index) => (
            <Row key={index} item={item} {...props} />
          ))}
        </Tbody>
      </DataTable>
      {pager}
      {truncated && <p role="status">{t('browser.truncated', { shown: files.length })}</p>}
      {page.some(({ path }) => !isPastable(path)) && (
        <p className="sk-subtle">{t('browser.unusual')}</p>
      )}
    </>
  );
}

function Row({
  item,
  point,
  view,
  directory,
  selected,
  onOpen,
  onToggle,
}: RowProps & { item: Item }) {
  const { t } = useTranslation('undo');
  const id = useId();
  const { path } = item;
  const type = TYPES.find((each) => each === item.type);
  const change = CHANGES.find((each) => each === item.change);
  const text = printable(isBelow(path, directory) ? path.slice(directory.length + 1) : path);
  const name = <bdi>{text}</bdi>;
  const isIncluded = selected.some((each) => isBelow(path, each));
  // The point does not have a file that was added later.
  const exists = change !== 'added';
  return (
    <Tr data-change={change}>
      <Td className="sk-module-main">
        <div className="sk-undo-file">
          <Checkbox
            id={id}
            aria-label={text}
            isChecked={exists && (isIncluded || selected.includes(path))}
            isDisabled={!exists || isIncluded || !isPastable(path)}
            onChange={() => onToggle(path)}
          />
          {type === 'directory' && exists ? (
            <Button variant="link" isInline onClick={() => onOpen(path)}>
              {name}
            </Button>
          ) : (
            name
          )}
        </div>
      </Td>
      <Td modifier="nowrap">{type ? t(`type.${type}`) : formatBytes(item.bytes)}</Td>
      <Td>
        <Time at={item.modified} />
      </Td>
      {view === 'changes' && <Td modifier="nowrap">{change && t(`change.${change}`)}</Td>}
      <Td>{exists && isPastable(path) && <DownloadButton point={point} path={path} />}</Td>
    </Tr>
  );
}
