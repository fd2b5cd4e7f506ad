import { Spinner, ToggleGroup, ToggleGroupItem } from '@patternfly/react-core';
import { keepPreviousData } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate } from 'react-router';
import { modulePath } from '../actions/offers';
import { api, result } from '../api/client';
import type { Schema } from '../api/types';
import { useBackupList } from '../bucket/useBackupList';
import { useLiveQuery } from '../live/hooks';
import type { ModuleView } from '../live/moduleView';
import { useModule } from '../live/useModules';
import { Fact, Facts } from '../module/Fact';
import { FromNode } from '../module/FromNode';
import { NodeDown } from '../module/NodeCards';
import { useTab, useUrlState } from '../module/tab';
import { LastRecovery } from '../replica/LastRecovery';
import { FilesCommand, RestoreButton } from '../replica/PointActions';
import { lastRestore } from '../replica/recovery';
import { RecoveryPoints } from '../replica/RecoveryPoints';
import { ReplicaPoints, Unreadable, useReplicaReport } from '../replica/ReplicaPoints';
import { Loaded } from '../ui/Loaded';
import { Time } from '../ui/Time';
import { type Reach, reachOf } from './history';
import { HistoryPanel } from './HistoryPanel';
import './undo.css';

const SOURCES = ['history', 'replica', 'backups'] as const;

/** The earlier states of a mirror's data: its history, its replica and its backups. */
export function UndoTab() {
  const { t } = useTranslation('module');
  const { module, mode, layout } = useTab();
  const view = useModule(module);
  if (view?.replicaOf) return <Navigate to={modulePath(view.replicaOf, 'undo')} replace />;
  if (mode === 'farm' || mode === 'light' || (layout && !layout.replication)) {
    return <p>{t('replication.none', { module })}</p>;
  }
  return view && <Sources view={view} />;
}

function Sources({ view }: { view: ModuleView }) {
  const { t } = useTranslation(['undo', 'replica', 'actions']);
  const { module, via } = useTab();
  const [search, update] = useUrlState();
  const source = SOURCES.find((each) => each === search.get('source')) ?? 'history';
  const history = useLiveQuery(
    {
      queryKey: ['history', module, via.name],
      queryFn: () =>
        result(api(via.name).GET('/modules/{module}/point/list', { params: { path: { module } } })),
      enabled: !via.isDown,
      placeholderData: keepPreviousData,
      refetchInterval: 5_000,
    },
    (event) => event.type === 'JOB' && event.module === module,
  );
  const replica = useReplicaReport(view).query;
  const backups = useBackupList();
  const ofStore = (report?: Schema<'HistoryReport'> | Schema<'ReplicaReport'>) =>
    report && { place: report.plan?.node, reach: reachOf(!!report.plan, report.store?.points) };
  const ofBackups = ({ plan, error, backups }: Schema<'BackupList'>) => ({
    place: plan?.repository,
    reach: reachOf(
      !!plan,
      error && backups.length === 0 ? undefined : backups.map(({ time }) => time),
    ),
  });
  return (
    <div className="sk-undo sk-module-stack">
      <NodeDown node={via}>{t('allDown')}</NodeDown>
      <p>{t('about')}</p>
      <section aria-label={t('sources')} className="sk-module-card">
        <Facts>
          <Overview name="history" isLoading={history.isLoading} {...ofStore(history.data)} />
          <Overview name="replica" isLoading={replica.isLoading} {...ofStore(replica.data)} />
          <Overview
            name="backups"
            isLoading={backups.isLoading}
            {...(backups.data && ofBackups(backups.data))}
          />
        </Facts>
      </section>
      <LastRecovery find={(jobs, now) => lastRestore(jobs, module, now)} />
      <ToggleGroup aria-label={t('sources')} className="sk-module-views">
        {SOURCES.map((each) => (
          <ToggleGroupItem
            key={each}
            text={t(`source.${each}`)}
            isSelected={each === source}
            onChange={() => update({ source: each })}
          />
        ))}
      </ToggleGroup>
      {source === 'history' && (
        <FromNode node={via} query={history}>
          {(report) => <HistoryPanel view={view} report={report} />}
        </FromNode>
      )}
      {source === 'replica' && (
        <Loaded query={replica}>
          {(report) =>
            report.plan ? <ReplicaPoints view={view} report={report} /> : <p>{t('replica:none')}</p>
          }
        </Loaded>
      )}
      {source === 'backups' && (
        <FromNode node={via} query={backups}>
          {(list) => <BackupPoints view={view} list={list} />}
        </FromNode>
      )}
      {source !== 'history' && (
        <p>
          <Link to={modulePath(module, source)}>{t(`actions:link.${source}`)}</Link>
        </p>
      )}
    </div>
  );
}

function Overview({
  name,
  isLoading,
  place,
  reach = { key: 'unknown' },
}: {
  name: (typeof SOURCES)[number];
  isLoading: boolean;
  place?: string;
  reach?: Reach;
}) {
  const { t } = useTranslation(['undo', 'common']);
  return (
    <Fact term={t(`source.${name}`)}>
      {place}
      {isLoading ? (
        <Spinner isInline aria-label={t('common:loading')} />
      ) : (
        <span>
          {t(`reach.${reach.key}`)} {reach.key === 'oldest' && <Time at={reach.time} />}
        </span>
      )}
    </Fact>
  );
}

function BackupPoints({
  view,
  list: { plan, error, backups },
}: {
  view: ModuleView;
  list: Schema<'BackupList'>;
}) {
  const { t } = useTranslation('bucket');
  const [selected, setSelected] = useState('');
  if (!plan) return <p>{t('notSetUp')}</p>;
  const ids = new Map(backups.map(({ time, id }) => [time, id]));
  const id = ids.get(selected);
  return (
    <>
      <Unreadable error={error} />
      {(!error || ids.size > 0) && (
        <RecoveryPoints
          store={{ points: [...ids.keys()] }}
          selected={selected}
          onSelect={setSelected}
        >
          {() =>
            id && (
              <>
                <RestoreButton view={view} source="backup" point={id} />
                <FilesCommand module={view.module} source="backup" point={id} />
              </>
            )
          }
        </RecoveryPoints>
      )}
    </>
  );
}
