import { Button } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Navigate, useParams } from 'react-router';
import { modulePath } from '../actions/offers';
import type { Schema } from '../api/types';
import { useStatus } from '../live/hooks';
import { isPromoted, type ModuleView, nodeNames } from '../live/moduleView';
import { useModule } from '../live/useModules';
import { Fact, Facts } from '../module/Fact';
import { ToneIcon } from '../monitoring/ToneIcon';
import { useHasRole } from '../session/role';
import { useNodes } from '../shell/nodes';
import { formatBytes, formatList } from '../ui/format';
import { Loaded } from '../ui/Loaded';
import { Ago } from '../ui/Time';
import { LastRecovery } from './LastRecovery';
import { lastRecovery } from './recovery';
import { RecoveryButton } from './RecoveryButton';
import { ReplicaPoints, useReplicaReport } from './ReplicaPoints';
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
  const isAdmin = useHasRole('ADMIN');
  const { query, via } = useReplicaReport(view);
  return (
    <>
      <p>{t('about')}</p>
      <LastRecovery
        find={(jobs, now) => lastRecovery(jobs, view.module, view.replica?.node ?? '', now)}
      />
      <Loaded query={query}>
        {(report) => (
          <>
            <Summary view={view} report={report} />
            {isAdmin && <Actions view={view} report={report} via={via} />}
            <ReplicaPoints view={view} report={report} />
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
  const move = (kind: 'promote' | 'failback', hasCompany: boolean) => {
    // A restricted replica may not overwrite the pair unless the pair asks for it.
    const node = kind === 'failback' && pair.includes(via) ? via : plan?.node;
    return (
      node && (
        <>
          <RecoveryButton recovery={{ kind, module: view.module, node }} />
          {hasCompany && <RecoveryButton recovery={{ kind: `${kind}-all`, node }} />}
        </>
      )
    );
  };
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
