import { Alert, Button } from '@patternfly/react-core';
import { keepPreviousData } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Navigate, useParams } from 'react-router';
import { useJobReport } from '../actions/jobs';
import { modulePath } from '../actions/offers';
import { api, result } from '../api/client';
import { ApiError } from '../api/errors';
import type { Schema } from '../api/types';
import { useLiveQuery } from '../live/hooks';
import { isActive, isPromoted, type ModuleView, nodeNames } from '../live/moduleView';
import { useModule } from '../live/useModules';
import { Fact, Facts } from '../module/Fact';
import { defaultNode, nodesOf } from '../module/nodes';
import { ToneIcon } from '../monitoring/ToneIcon';
import { useHasRole } from '../session/role';
import { useNodes } from '../shell/nodes';
import { Command, commandLine } from '../ui/Command';
import { ErrorAlert } from '../ui/ErrorAlert';
import { formatBytes, formatList } from '../ui/format';
import { JobProgress } from '../ui/JobProgress';
import { Loaded } from '../ui/Loaded';
import { Ago } from '../ui/Time';
import { type Recovery, RecoveryDialog } from './RecoveryDialog';
import { RecoveryPoints } from './RecoveryPoints';
import { RemoveDialog, SettingsDialog } from './settingsDialogs';
import { streamOf } from './state';

interface Props {
  view: ModuleView;
  report: Schema<'ReplicaReport'>;
  onRecover: (recovery: Recovery) => void;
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
  const [recovery, setRecovery] = useState<Recovery>();
  const [started, setStarted] = useState<Recovery & { id: number }>();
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
      {started && <Outcome key={started.id} {...started} />}
      <Loaded query={query}>
        {(report) => (
          <>
            <Summary view={view} report={report} />
            {isAdmin && <Actions view={view} report={report} via={via} onRecover={setRecovery} />}
            {report.error && (
              <Alert variant="warning" isInline component="p" title={t('points.unreadable')}>
                {report.error}
              </Alert>
            )}
            {report.store && (
              <RecoveryPoints store={report.store}>
                {(point) => <PointActions view={view} point={point} onRecover={setRecovery} />}
              </RecoveryPoints>
            )}
          </>
        )}
      </Loaded>
      {recovery && (
        <RecoveryDialog
          module={module}
          recovery={recovery}
          onStart={({ job }) => setStarted({ ...recovery, id: job.id })}
          onClose={() => setRecovery(undefined)}
        />
      )}
    </>
  );
}

function Summary({ view, report: { plan, store } }: Omit<Props, 'onRecover'>) {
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

function Actions({ view, report: { plan }, via, onRecover }: Props & { via: string }) {
  const { t } = useTranslation('replica');
  const [open, setOpen] = useState<'settings' | 'remove'>();
  const dialog = { module: view.module, via, onClose: () => setOpen(undefined) };
  const pair = nodeNames(view.nodes);
  const candidates = useNodes().nodes.flatMap(({ node }) => (pair.includes(node) ? [] : node));
  const hasMoved = isPromoted(view);
  const isEditable = !hasMoved && pair.includes(via);
  if (!plan && candidates.length === 0) return <p>{t('needsNode')}</p>;
  const move = (kind: 'promote' | 'failback') =>
    plan && (
      <Button variant="secondary" onClick={() => onRecover({ kind, node: plan.node })}>
        {t(kind)}
      </Button>
    );
  return (
    <div className="sk-module-row">
      {isEditable && (
        <Button onClick={() => setOpen('settings')}>{t(plan ? 'change' : 'add')}</Button>
      )}
      {/* Repeating a promotion completes one that was interrupted. */}
      {!view.replica?.runsApplication && move('promote')}
      {hasMoved && move('failback')}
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
function PointActions({ view, point, onRecover }: Omit<Props, 'report'> & { point: string }) {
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
            <Button
              variant="secondary"
              onClick={() => onRecover({ kind: 'restore', node: connected, point })}
            >
              {t('restore')}
            </Button>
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

/** It stays on the page, because the last steps say what is left to do. */
function Outcome({ kind, node, id }: Recovery & { id: number }) {
  const { t } = useTranslation(['replica', 'actions']);
  return (
    <Loaded query={useJobReport(node, id)}>
      {(report) => (
        <section ref={reveal} aria-label={t(kind)}>
          <Alert
            variant={report.job.state === 'SUCCEEDED' ? 'success' : 'info'}
            isInline
            component="p"
            title={t(kind)}
          >
            <p>{t(`actions:outcome.${report.job.state}`)}</p>
            <JobProgress job={report} />
          </Alert>
          {report.problem && <ErrorAlert error={new ApiError(report.problem)} />}
        </section>
      )}
    </Loaded>
  );
}
