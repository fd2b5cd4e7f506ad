import { Alert, PageSection } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { Link, Navigate, Outlet, useLocation, useParams, useSearchParams } from 'react-router';
import { modulePath } from '../actions/offers';
import { useStatus } from '../live/hooks';
import type { ModuleView } from '../live/moduleView';
import { useModules } from '../live/useModules';
import { Loaded } from '../ui/Loaded';
import { PageHeader } from '../ui/PageHeader';
import { NodeCards } from './NodeCards';
import { defaultNode, nodesOf, nodeToAsk } from './nodes';
import { GROUPS, MODULE_TABS, NODE_TABS, type Tab, tabPath } from './paths';
import { type TabContext, useTab } from './tab';
import './module.css';

const TABS = [...NODE_TABS, ...MODULE_TABS];
const MIRROR_TABS: Tab[] = [...GROUPS.data, 'drill'];
const MODES = ['mirror', 'farm', 'light'] as const;

const HELP: Record<Tab, string> = {
  overview: 'console#a-module-in-detail',
  logs: 'messages',
  application: 'repair#the-applications-log',
  services: 'any-service#work-with-single-services',
  resources: 'checkers',
  replication: 'replication',
  information: 'cluster',
  timeline: 'states',
  health: 'healthcheck',
  drill: 'drill',
  undo: 'undo',
  backups: 'backups',
  replica: 'replica',
  quarantine: 'replication#split-brain',
  whatif: 'failover-rules#simulating-a-failure',
};

/** The frame of a module's tabs. */
export function ModulePage() {
  const { t } = useTranslation('module');
  const { module = '' } = useParams();
  const last = useLocation().pathname.split('/').findLast(Boolean);
  const tab = TABS.find((each) => each === last) ?? 'overview';
  const status = useStatus();
  const found = useModules(module);
  const mode = MODES.find((each) => each === found?.[0]?.mode);
  return (
    <>
      <PageHeader title={t(`title.${mode ?? 'module'}`, { module })} help={HELP[tab]} />
      <PageSection className="sk-module-page" hasBodyWrapper={false}>
        <Loaded
          query={{ data: found, error: found ? null : status.error, refetch: status.refetch }}
        >
          {([view]) => <Frame module={module} view={view} tab={tab} />}
        </Loaded>
      </PageSection>
    </>
  );
}

/** Without a tab in the URL, a module opens on its overview, and one of its nodes on its log. */
export function FirstTab() {
  const { module, node } = useTab();
  const tab = useParams().node ? 'logs' : 'overview';
  return <Navigate to={tabPath(module, node.name, tab)} replace />;
}

function Frame({ module, view, tab }: { module: string; view?: ModuleView; tab: Tab }) {
  const { t } = useTranslation('module');
  const [search] = useSearchParams();
  const wanted = useParams().node ?? search.get('node');
  const connected = useStatus().data?.node;
  const nodes = view ? nodesOf(view) : [];
  const via = nodeToAsk(nodes, connected);
  const node = wanted ? nodes.find(({ name }) => name === wanted) : defaultNode(nodes, connected);
  if (view?.replica && !via) {
    // Without a node, the other tabs have nothing to show.
    return tab === 'replica' ? (
      <Outlet key={module} />
    ) : (
      <Navigate to={modulePath(module, 'replica')} replace />
    );
  }
  if (!view || !via) {
    return (
      <Alert variant="warning" isInline component="p" title={t('missing.module', { module })}>
        <Link to="/monitoring">{t('missing.showAll')}</Link>
      </Alert>
    );
  }
  const isOfNode = tab === 'whatif' || NODE_TABS.some((each) => each === tab);
  const context = node && { module, mode: view.mode, layout: view.layout, nodes, node, via };
  return (
    <>
      {context && <TabLinks {...context} current={tab} />}
      {(tab !== 'overview' || !context) && (
        <NodeCards
          module={module}
          nodes={nodes}
          selected={isOfNode ? node?.name : undefined}
          tab={isOfNode ? tab : 'logs'}
        />
      )}
      {context ? (
        <Outlet key={isOfNode ? `${module}/${node.name}` : module} context={context} />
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

/** On a phone, the groups scroll sideways. */
function center(link: HTMLElement | null) {
  link?.parentElement?.scrollTo({ left: link.offsetLeft - (innerWidth - link.offsetWidth) / 2 });
}

/** The groups, and below them the tabs of the current group. */
function TabLinks({ module, mode, node, current }: TabContext & { current: Tab }) {
  const { t } = useTranslation('module');
  const isOffered = (tab: Tab) =>
    mode === 'mirror' || tab === current || !MIRROR_TABS.includes(tab);
  const groups = (Object.keys(GROUPS) as (keyof typeof GROUPS)[]).map((name) => ({
    name,
    tabs: GROUPS[name].filter(isOffered) as Tab[],
  }));
  const open = groups.find(({ tabs }) => tabs.includes(current));
  return (
    <nav aria-label={t('tabs.label')} className="sk-module-stack">
      <div className="sk-module-groups">
        {groups.map(
          ({ name, tabs: [first] }) =>
            first && (
              <Link
                key={name}
                to={tabPath(module, node.name, first)}
                aria-current={name === open?.name || undefined}
                ref={name === open?.name ? center : undefined}
              >
                {t(`groups.${name}`)}
              </Link>
            ),
        )}
      </div>
      {current !== 'overview' && (
        <div className="sk-module-tabs">
          {open?.tabs.map((tab) => (
            <Link
              key={tab}
              to={tabPath(module, node.name, tab)}
              aria-current={tab === current ? 'page' : undefined}
            >
              {t(`tabs.${tab}`)}
            </Link>
          ))}
        </div>
      )}
    </nav>
  );
}
