import { Alert, Button } from '@patternfly/react-core';
import { keepPreviousData } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Navigate, useParams } from 'react-router';
import {
  formatAuthor,
  type NodeJob,
  useJobReport,
  useJobs,
  useOperationName,
} from '../actions/jobs';
import { modulePath } from '../actions/offers';
import { api, result } from '../api/client';
import { failureOf, type Job } from '../api/jobs';
import type { Schema } from '../api/types';
import { useLiveQuery, useStatus } from '../live/hooks';
import { isActive, isPromoted, type ModuleView, nodeNames } from '../live/moduleView';
import { useModule } from '../live/useModules';
import { Fact, Facts } from '../module/Fact';
import { defaultNode, nodesOf } from '../module/nodes';
import { ToneIcon } from '../monitoring/ToneIcon';
import { useHasRole } from '../session/role';
import { useNodes } from '../shell/nodes';
import { Command, commandLine } from '../ui/Command';
import { ErrorText } from '../ui/ErrorAlert';
import { formatBytes, formatList } from '../ui/format';
import { JobProgress } from '../ui/JobProgress';
import { Loaded } from '../ui/Loaded';
import { Ago, useNow } from '../ui/Time';
import { lastRecovery } from './recovery';
import { RecoveryButton } from './RecoveryButton';
import { RecoveryPoints } from './RecoveryPoints';
import { RemoveDialog, SettingsDialog } from './settingsDialogs';
import { streamOf } from './state';

interface Props {
  view: ModuleView;
  report: Schema<'ReplicaReport'>;
}

/** Unlike the other tabs, it also works when no node of the module is left. */
export function ReplicaTab() {
  const view = useModule(useParams().module ?? '');
  if (view?.replicaOf) return <Navigate to={modulePath(view.replicaOf, 'replica')} replace />;
  return view && <Replica view={view} />;
}

function Replica({ view }: { view: ModuleView }) {
  const { t } = useTranslation('replica');
  const { module } = view;
  const { connected } = useNodes();
  const isAdmin = useHasRole('ADMIN');
  const member = defaultNode(nodesOf(view), connected);
  const via = member && !member.isDown ? member.name : connected;
  const asked = view.replica ? connected : via;
  const query = useLiveQuery(
    {
      queryKey: ['replica', module, asked],
      queryFn: () =>
        result(api(asked).GET('/modules/{module}/replica/list', { params: { path: { module } } })),
      placeholderData: keepPreviousData,
      refetchInterval: view.replica ? 5_000 : false,
    },
    (event) => event.type === 'JOB' && event.module === module,
  );
  return (
    <>
      <p>{t('about')}</p>
      <LastRecovery view={view} />
      <Loaded query={query}>
        {(report) => (
          <>
            <Summary view={view} report={report} />
            {isAdmin && <Actions view={view} report={report} via={via} />}
            {report.error && (
              <Alert variant="warning" isInline component="p" title={t('points.unreadable')}>
                {report.error}
              </Alert>
            )}
            {report.store && (
              <RecoveryPoints store={report.store}>
                {(point) => <PointActions view={view} point={point} />}
              </RecoveryPoints>
            )}
          </>
        )}
      </Loaded>
    </>
  );
}

function Summary({ view, report: { plan, store } }: Props) {
  const { t } = useTranslation('replica');
  if (!plan) return <p>{t('none')}</p>;
  const stream = view.replica && streamOf(view.replica);
  return (
    <Facts>
      <Fact term={t('node')}>{plan.node}</Fact>
      <Fact term={t('stream')}>
        {stream && (
          <>
            <ToneIcon tone={view.staleSince === undefined ? stream.tone : 'unknown'} />{' '}
            {t(`state.${stream.key}`)}
          </>
        )}
        {view.replica?.error}
      </Fact>
      <Fact term={t('newest')}>{store?.points[0] && <Ago at={store.points[0]} />}</Fact>
      <Fact term={t('form.address')}>{formatList(plan.addresses) || t('ownAddress')}</Fact>
      <Fact term={t('link')}>
        {t(plan.compression ? 'compressed' : 'uncompressed')}
        {plan.megabits > 0 && t('limit', { megabits: plan.megabits })}
      </Fact>
      <Fact term={t('form.keepHours')}>{plan.keepHours}</Fact>
      <Fact term={t('store')}>
        {store?.path ?? plan.directory}
        {store &&
          t('space', { free: formatBytes(store.freeBytes), total: formatBytes(store.totalBytes) })}
      </Fact>
      <Fact term={t('macros')}>{plan.macros}</Fact>
    </Facts>
  );
}

function Actions({ view, report: { plan }, via }: Props & { via: string }) {
  const { t } = useTranslation('replica');
  const [open, setOpen] = useState<'settings' | 'remove'>();
  const dialog = { module: view.module, via, onClose: () => setOpen(undefined) };
  const pair = nodeNames(view.nodes);
  const candidates = useNodes().nodes.flatMap(({ node }) => (pair.includes(node) ? [] : node));
  const hasMoved = isPromoted(view);
  const isEditable = !hasMoved && pair.includes(via);
  const others = (useStatus().data?.replicas ?? []).filter(
    (each) => each.node === plan?.node && each.module !== view.module,
  );
  if (!plan && candidates.length === 0) return <p>{t('needsNode')}</p>;
  const move = (kind: 'promote' | 'failback', hasCompany: boolean) =>
    plan && (
      <>
        <RecoveryButton recovery={{ kind, module: view.module, node: plan.node }} />
        {hasCompany && <RecoveryButton recovery={{ kind: `${kind}-all`, node: plan.node }} />}
      </>
    );
  return (
    <div className="sk-module-row">
      {isEditable && (
        <Button onClick={() => setOpen('settings')}>{t(plan ? 'change' : 'add')}</Button>
      )}
      {/* Repeating a promotion completes one that was interrupted. */}
      {!view.replica?.runsApplication && move('promote', others.length > 0)}
      {hasMoved &&
        move(
          'failback',
          others.some((replica) => replica.state === 'promoted'),
        )}
      {plan && isEditable && (
        <Button variant="link" isDanger onClick={() => setOpen('remove')}>
          {t('remove')}
        </Button>
      )}
      {open === 'settings' && <SettingsDialog {...dialog} plan={plan} candidates={candidates} />}
      {open === 'remove' && <RemoveDialog {...dialog} />}
    </div>
  );
}

/** The API neither passes a restore on to another node, nor accepts a directory. */
function PointActions({ view, point }: { view: ModuleView; point: string }) {
  const { t } = useTranslation('replica');
  const { connected, nodes } = useNodes();
  const mayRestore = useHasRole('ADMIN') && !isPromoted(view);
  const able = nodeNames(
    view.nodes.filter(view.nodes.some(isActive) ? isActive : (each) => each.isReachable),
  );
  const other = nodes.find(({ node }) => able.includes(node));
  const words = ['replica', 'restore', '-m', view.module, '--at', point, '--to', 'DIRECTORY'];
  return (
    <>
      {mayRestore && (
        <div className="sk-module-row">
          {able.includes(connected) ? (
            <RecoveryButton
              recovery={{ kind: 'restore', module: view.module, node: connected, point }}
            />
          ) : (
            other && <a href={other.href}>{t('points.elsewhere', { node: other.node })}</a>
          )}
        </div>
      )}
      <div>
        <p className="sk-subtle">{t('points.files')}</p>
        <Command text={commandLine('safekit', ...words)} />
      </div>
    </>
  );
}

function reveal(element: HTMLElement | null) {
  element?.scrollIntoView({ block: 'nearest' });
}

/** It comes from the nodes' jobs, so it survives a reload. Its last steps say what is left to do. */
function LastRecovery({ view: { module, replica } }: { view: ModuleView }) {
  const job = lastRecovery(useJobs().data?.jobs ?? [], module, replica?.node ?? '', useNow());
  const mayRead = useHasRole('CONTROL');
  return job && mayRead && <Outcome key={`${job.node} ${job.id}`} job={job} />;
}

const VARIANTS = {
  RUNNING: 'info',
  SUCCEEDED: 'success',
  FAILED: 'danger',
  CANCELLED: 'warning',
} as const;

function Outcome({ job }: { job: NodeJob }) {
  const { t } = useTranslation('actions');
  const title = useOperationName(job.operation);
  return (
    <Loaded query={useJobReport(job.node, job.id)}>
      {(report) => (
        <section ref={reveal} aria-label={title}>
          <Alert variant={VARIANTS[report.job.state]} isInline component="p" title={title}>
            <p>
              {t(`outcome.${report.job.state}`)}{' '}
              <span className="sk-subtle">
                {formatAuthor(job.author)} · <Ago at={job.started} />
              </span>
            </p>
            <Details report={report} />
          </Alert>
        </section>
      )}
    </Loaded>
  );
}

function Details({ report }: { report: Job }) {
  const failure = failureOf(report);
  return failure ? <ErrorText error={failure} /> : <JobProgress job={report} />;
}
