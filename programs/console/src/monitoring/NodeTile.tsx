import { Label, Progress } from '@patternfly/react-core';
import NetworkIcon from '@patternfly/react-icons/dist/esm/icons/network-wired-icon';
import ServerIcon from '@patternfly/react-icons/dist/esm/icons/server-icon';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { NodeControls } from '../actions/NodeActions';
import { modulePath } from '../actions/offers';
import { isActive, isBehind, isIn, type ModuleView, type NodeView } from '../live/moduleView';
import { StateLabel, stateName, UnreachableLabel } from '../ui/StateLabel';
import { Ago } from '../ui/Time';
import { checkersOf, hasDiverged, hasVirtualIps, numberIn } from './links';

const COPIES = ['new', 'good', 'same', 'old', 'mixed'] as const;

interface Props {
  view: ModuleView;
  target: NodeView;
}

function isStale({ view, target }: Props): boolean {
  return !target.isReachable || view.staleSince !== undefined;
}

/** The attributes by which stories and the benchmark find a node. */
function marks(props: Props) {
  const { view, target } = props;
  return {
    'data-module': view.module,
    'data-node': target.node,
    'data-state': target.state,
    'data-stale': isStale(props) || undefined,
  };
}

/** A node in a diagram. */
export function NodeTile(props: Props) {
  const { t } = useTranslation('monitoring');
  const { view, target } = props;
  const { node } = target;
  const pages = (['logs', 'services', 'resources', 'replication'] as const).filter(
    (page) => page !== 'replication' || view.layout?.replication,
  );
  return (
    <div
      className="sk-node"
      role="group"
      aria-label={node}
      data-active={(isActive(target) && !isStale(props)) || undefined}
      {...marks(props)}
    >
      <h4>
        <ServerIcon /> {node}
      </h4>
      <div className="sk-node__state">
        {target.isReachable ? (
          <StateLabel state={target.state} isStale={isStale(props)} />
        ) : (
          <UnreachableLabel isStale={view.staleSince !== undefined} />
        )}
      </div>
      <NodeControls {...props} />
      <dl className="sk-node__facts">
        <Age {...props} />
        {!target.isReachable && target.state && (
          <Fact term={t('node.lastState')}>{stateName(target.state)}</Fact>
        )}
        <Facts {...props} />
      </dl>
      <div className="sk-page-links">
        {pages.map((page) => (
          <Link key={page} to={modulePath(view.module, page, node)}>
            {t(`page.${page}`)}
          </Link>
        ))}
      </div>
    </div>
  );
}

/** A node in a row of the list. */
export function NodeCell(props: Props) {
  const { view, target } = props;
  const lastHeard = target.unreachableSince ?? view.staleSince;
  return (
    <div className="sk-row__node" {...marks(props)}>
      <Link to={modulePath(view.module, 'logs', target.node)}>{target.node}</Link>
      <div className="sk-row__state">
        {target.isReachable ? (
          <StateLabel state={target.state} isStale={isStale(props)} />
        ) : (
          <UnreachableLabel isStale={view.staleSince !== undefined} />
        )}
        {lastHeard !== undefined && (
          <span className="sk-subtle">
            <Ago at={lastHeard} />
          </span>
        )}
        <NodeControls {...props} isCompact />
      </div>
    </div>
  );
}

function Age(props: Props) {
  const { t } = useTranslation('monitoring');
  const { view, target } = props;
  const time = target.isReachable ? (view.staleSince ?? target.since) : target.unreachableSince;
  if (time === undefined) return null;
  const term = !target.isReachable ? 'lost' : isStale(props) ? 'updated' : 'changed';
  return (
    <Fact term={t(`node.${term}`)}>
      <Ago at={time} />
    </Fact>
  );
}

function Facts(props: Props) {
  const { t } = useTranslation('monitoring');
  const { view, target } = props;
  const { layout } = view;
  const own = COPIES.find((each) => each === target.report?.copy);
  const copy = hasDiverged(view)
    ? 'diverged'
    : (own === 'same' && isBehind(target, view)) || view.replica?.runsApplication
      ? 'old'
      : own;
  const rule = isIn(target, 'WAIT NotReady') && target.report?.rule;
  return (
    <>
      {layout?.replication && (
        <Fact term={t('node.data')}>{t(`copy.${(target.isReachable && copy) || 'unknown'}`)}</Fact>
      )}
      {view.mode !== 'farm' && layout && layout.virtualIps.length > 0 && (
        <Fact term={t('node.virtualIp', { count: layout.virtualIps.length })}>
          <Address {...props} />
        </Fact>
      )}
      {layout?.groups.map(({ name, resource }) => (
        <Fact
          key={name}
          term={layout.groups.length > 1 ? t('node.shareOf', { name }) : t('node.share')}
        >
          <Share {...props} resource={resource} />
        </Fact>
      ))}
      <Checkers {...props} />
      {rule && (
        <Fact term={t('node.rule')}>
          {t(`rule.${rule}`, { defaultValue: t('node.ownRule', { rule }) })}
        </Fact>
      )}
    </>
  );
}

function Checkers(props: Props) {
  const { t } = useTranslation('monitoring');
  const checkers = checkersOf(props.target);
  if (checkers.length === 0) return null;
  // The other checkers have names that the administrator has chosen.
  const label = (name: string) => {
    const [, kind, id] = /^(intf|ip|proc)\.(.*)/.exec(name) ?? [];
    return kind === 'intf' || kind === 'ip' ? t(`node.${kind}`, { id }) : (id ?? name);
  };
  return (
    <Fact term={t('node.checkers')}>
      <div className="sk-checkers">
        {checkers.map(({ name, isUp }) => (
          <Label
            key={name}
            isCompact
            variant={isUp ? 'outline' : 'filled'}
            status={isStale(props) ? undefined : isUp ? 'success' : 'danger'}
          >
            {isUp ? label(name) : t('node.checkerDown', { name: label(name) })}
          </Label>
        ))}
      </div>
    </Fact>
  );
}

function Address({ view, target }: Props) {
  const { t } = useTranslation('monitoring');
  const isHere = hasVirtualIps(target);
  if (isHere) return <VirtualIps view={view} isLive />;
  return <span className="sk-subtle">{t(isHere === false ? 'node.notHere' : 'copy.unknown')}</span>;
}

export function VirtualIps({ view, isLive }: { view: ModuleView; isLive: boolean }) {
  const color = isLive && view.staleSince === undefined ? 'blue' : 'grey';
  return view.layout?.virtualIps.map(({ address }) => (
    <Label key={address} color={color} isCompact icon={<NetworkIcon />}>
      {address}
    </Label>
  ));
}

function Share({ resource, ...props }: Props & { resource: string }) {
  const { t } = useTranslation('monitoring');
  const { target } = props;
  const percent = isActive(target) ? numberIn(target.resources[resource]) : 0;
  if (!target.isReachable || percent === undefined) return t('copy.unknown');
  return (
    <Progress
      size="sm"
      value={percent}
      measureLocation="outside"
      aria-label={t('node.shareLabel', { node: target.node })}
    />
  );
}

function Fact({ term, children }: { term: string; children: ReactNode }) {
  return (
    <>
      <dt>{term}</dt>
      <dd>{children}</dd>
    </>
  );
}
