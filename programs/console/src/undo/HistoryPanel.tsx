import { Button } from '@patternfly/react-core';
import { Tbody, Td, Tr } from '@patternfly/react-table';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Schema } from '../api/types';
import { isPromoted, type ModuleView } from '../live/moduleView';
import { DataTable } from '../module/DataTable';
import { Fact, Facts } from '../module/Fact';
import { defaultNode } from '../module/nodes';
import { useTab } from '../module/tab';
import { ToneIcon } from '../monitoring/ToneIcon';
import { RestoreButton } from '../replica/PointActions';
import { RecoveryButton } from '../replica/RecoveryButton';
import { RecoveryPoints } from '../replica/RecoveryPoints';
import { Unreadable } from '../replica/ReplicaPoints';
import { RemoveDialog } from '../replica/settingsDialogs';
import { streamOf } from '../replica/state';
import { useHasRole } from '../session/role';
import { formatBytes } from '../ui/format';
import { Ago, Time } from '../ui/Time';
import { DeleteDialog, NameDialog, SettingsDialog } from './historyDialogs';
import { PointBrowser } from './PointBrowser';

interface Props {
  view: ModuleView;
  report: Schema<'HistoryReport'>;
}

type Dialog =
  | { kind: 'settings' | 'disable' }
  | { kind: 'name'; point?: string }
  | { kind: 'delete'; name: string };

export function HistoryPanel({ view, report }: Props) {
  const { t } = useTranslation(['undo', 'replica']);
  const { module, nodes, via } = useTab();
  const { plan, store } = report;
  const isAdmin = useHasRole('ADMIN');
  const [selected, setSelected] = useState('');
  const [open, setOpen] = useState<Dialog>();
  // A rollback runs on the primary, which another node would have to forward it to.
  const node = (defaultNode(nodes, via.name) ?? via).name;
  const dialog = { module, via: node, onClose: () => setOpen(undefined) };
  const actionsFor = (point: string) => (
    <>
      <div className="sk-module-row">
        {!isPromoted(view) && (
          <RecoveryButton
            variant="primary"
            recovery={{ source: 'point', kind: 'rollback', module, node, point }}
          />
        )}
        <RestoreButton view={view} source="point" point={point} />
        <Button variant="secondary" onClick={() => setOpen({ kind: 'name', point })}>
          {t('names.keep')}
        </Button>
      </div>
      <p className="sk-subtle">{t('rollbackHint')}</p>
      <PointBrowser key={point} point={point} />
    </>
  );
  return (
    <>
      <Summary view={view} report={report} />
      {isAdmin && (
        <div className="sk-module-row">
          {store && <Button onClick={() => setOpen({ kind: 'name' })}>{t('names.create')}</Button>}
          <Button
            variant={plan ? 'secondary' : 'primary'}
            onClick={() => setOpen({ kind: 'settings' })}
          >
            {t(plan ? 'replica:change' : 'enable')}
          </Button>
          {plan && (
            <Button variant="link" isDanger onClick={() => setOpen({ kind: 'disable' })}>
              {t('disable')}
            </Button>
          )}
        </div>
      )}
      <Unreadable error={report.error} />
      {store && (
        <>
          <NamedPoints
            names={store.names}
            selected={selected}
            onSelect={setSelected}
            onDelete={isAdmin ? (name) => setOpen({ kind: 'delete', name }) : undefined}
          />
          <RecoveryPoints store={store} selected={selected} onSelect={setSelected}>
            {(point) => (isAdmin ? actionsFor(point) : <p>{t('needsAdmin')}</p>)}
          </RecoveryPoints>
        </>
      )}
      {open?.kind === 'settings' && <SettingsDialog {...dialog} plan={plan} />}
      {open?.kind === 'disable' && <RemoveDialog {...dialog} isHistory />}
      {open?.kind === 'name' && <NameDialog {...dialog} point={open.point} />}
      {open?.kind === 'delete' && <DeleteDialog {...dialog} name={open.name} />}
    </>
  );
}

function Summary({ view, report: { plan, store, feed = '' } }: Props) {
  const { t } = useTranslation(['undo', 'replica']);
  if (!plan) return <p>{t('none')}</p>;
  const stream = streamOf({ state: feed, isReachable: store !== undefined, isLagging: false });
  return (
    <Facts>
      <Fact term={t('feed')}>
        <span>
          <ToneIcon tone={view.staleSince === undefined ? stream.tone : 'unknown'} />{' '}
          {t(`replica:state.${stream.key}`)}
        </span>
      </Fact>
      <Fact term={t('replica:newest')}>{store?.points[0] && <Ago at={store.points[0]} />}</Fact>
      <Fact term={t('replica:form.keepHours')}>{plan.keepHours}</Fact>
      <Fact term={t('replica:store')}>
        {store?.path ?? plan.directory}
        {store &&
          t('replica:space', {
            free: formatBytes(store.freeBytes),
            total: formatBytes(store.totalBytes),
          })}
      </Fact>
      <Fact term={t('limit')}>
        {plan.maxGibibytes > 0 ? t('gibibytes', { size: plan.maxGibibytes }) : t('halfOfFree')}
      </Fact>
    </Facts>
  );
}

function NamedPoints({
  names,
  selected,
  onSelect,
  onDelete,
}: {
  names: Schema<'HistoryStoreNamedPoint'>[];
  selected: string;
  onSelect: (point: string) => void;
  onDelete?: (name: string) => void;
}) {
  const { t } = useTranslation(['undo', 'module']);
  if (names.length === 0) return null;
  const columns = [t('names.title'), t('module:column.time'), t('names.expires')];
  return (
    <DataTable
      label={t('names.title')}
      columns={onDelete ? [...columns, t('names.actions')] : columns}
    >
      <Tbody>
        {names.map(({ name, point, expires }) => (
          <Tr key={name} aria-current={point === selected || undefined}>
            <Td className="sk-module-main">
              <Button variant="link" isInline onClick={() => onSelect(point)}>
                <bdi>{name}</bdi>
              </Button>
            </Td>
            <Td>
              <Time at={point} />
            </Td>
            <Td>{expires ? <Time at={expires} /> : t('names.forever')}</Td>
            {onDelete && (
              <Td>
                <Button
                  variant="link"
                  isInline
                  isDanger
                  aria-label={t('names.deleteNamed', { name })}
                  onClick={() => onDelete(name)}
                >
                  {t('names.delete')}
                </Button>
              </Td>
            )}
          </Tr>
        ))}
      </Tbody>
    </DataTable>
  );
}
