import { Alert, PageSection } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { Link, Navigate, Outlet, useLocation, useParams, useSearchParams } from 'react-router';
import type { Schema } from '../api/types';
import { useLive, useStatus } from '../live/hooks';
import { Loaded } from '../ui/Loaded';
import { PageHeader } from '../ui/PageHeader';
import { NodeCards } from './NodeCards';
import { defaultNode, nodesOf, nodeToAsk } from './nodes';
import { MODULE_TABS, NODE_TABS, type Tab, tabPath } from './paths';
import { type ModuleView, useModuleView } from './view';
import './module.css';

const TABS = [...NODE_TABS, ...MODULE_TABS];
const MODES = ['mirror', 'farm', 'light'] as const;

const HELP: Record<Tab, string> = {
  logs: 'messages',
  resources: 'checkers',
  replication: 'replication',
  information: 'cluster',
  timeline: 'states',
  health: 'healthcheck',
  quarantine: 'replication#split-brain',
  whatif: 'failover-rules#simulating-a-failure',
};

/** The frame of a module's tabs. */
export function ModulePage() {
  const { t } = useTranslation('module');
  const { module = '' } = useParams();
  const last = useLocation().pathname.split('/').findLast(Boolean);
  const tab = TABS.find((each) => each === last) ?? 'logs';
  const status = useStatus();
  const reported = status.data?.modules.find((each) => each.module === module);
  const mode = MODES.find((each) => each === reported?.mode);
  return (
    <>
      <PageHeader title={t(`title.${mode ?? 'module'}`, { module })} help={HELP[tab]} />
      <PageSection className="sk-module" hasBodyWrapper={false}>
        {status.data ? (
          <Frame module={module} mode={mode ?? ''} tab={tab} status={status.data} />
        ) : (
          <Loaded query={status}>{() => null}</Loaded>
        )}
      </PageSection>
    </>
  );
}

/** Opens the log when the URL names no tab. */
export function FirstTab() {
  const { module, node } = useModuleView();
  return <Navigate to={tabPath(module, node.name, 'logs')} replace />;
}

interface FrameProps {
  module: string;
  mode: string;
  tab: Tab;
  status: Schema<'ClusterStatus'>;
}

function Frame({ module, mode, tab, status }: FrameProps) {
  const { t } = useTranslation('module');
  const [search] = useSearchParams();
  const wanted = useParams().node ?? search.get('node');
  const cluster = useLive((live) => live.cluster);
  const nodes = nodesOf(module, status, cluster);
  const via = nodeToAsk(nodes, status.node);
  const node = wanted ? nodes.find(({ name }) => name === wanted) : defaultNode(nodes, status.node);
  if (!via) {
    return (
      <Alert variant="warning" isInline component="p" title={t('missing.module', { module })}>
        <Link to="/monitoring">{t('missing.showAll')}</Link>
      </Alert>
    );
  }
  const isOfNode = tab === 'whatif' || NODE_TABS.some((each) => each === tab);
  const view = node && { module, mode, nodes, node, via };
  return (
    <>
      <NodeCards
        module={module}
        nodes={nodes}
        selected={isOfNode ? node?.name : undefined}
        tab={isOfNode ? tab : 'logs'}
      />
      {view ? (
        <>
          <TabLinks view={view} current={tab} />
          <Outlet key={isOfNode ? `${module}/${view.node.name}` : module} context={view} />
        </>
      ) : (
        <Alert
          variant="warning"
          isInline
          component="p"
          title={t('missing.node', { module, node: wanted })}
        />
      )}
    </>
  );
}

function TabLinks({ view, current }: { view: ModuleView; current: Tab }) {
  const { t } = useTranslation('module');
  const hasData = view.mode !== 'farm' && view.mode !== 'light';
  const tabs = TABS.filter(
    (tab) => hasData || tab === current || (tab !== 'replication' && tab !== 'quarantine'),
  );
  return (
    <nav aria-label={t('tabs.label')} className="sk-module-tabs">
      {tabs.map((tab) => (
        <Link
          key={tab}
          to={tabPath(view.module, view.node.name, tab)}
          aria-current={tab === current ? 'page' : undefined}
        >
          {t(`tabs.${tab}`)}
        </Link>
      ))}
    </nav>
  );
}
