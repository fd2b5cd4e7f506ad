import type { Schema } from '../api/types';
import { type Instance, own } from './cluster';
import type { LiveState } from './stream';

type Status = Schema<'ClusterStatus'>;

/** A module on one node, as the events and the status report describe it together. */
export interface NodeView {
  node: string;
  /** Such as "PRIM Ready"; empty if the node has never reported. */
  state: string;
  since?: string;
  /** If not, the other values are the last known ones. */
  isReachable: boolean;
  unreachableSince?: string;
  /** Whether the cluster's membership, against which `expect` is checked, has lost the node. */
  isLost: boolean;
  isDrained: boolean;
  report?: Schema<'ClusterStatusInstance'>;
  /** Only the resources that are drawn, so that the others cause no rendering. */
  resources: Record<string, string>;
}

export interface ReplicaView extends Schema<'ReplicaState'> {
  isReachable: boolean;
  isLagging: boolean;
  runsApplication: boolean;
}

export interface ModuleView {
  module: string;
  /** mirror, farm or light; empty if no reachable node has the module. */
  mode: string;
  /** Without the replica, so it can be empty when only that is left. */
  nodes: NodeView[];
  replica?: ReplicaView;
  /** If this module runs the application on a replica: the module of the pair. */
  replicaOf?: string;
  layout?: Schema<'LayoutModule'>;
  /** Absent while the report is about other states than the current ones. */
  report?: Pick<Schema<'ClusterStatusModule'>, 'serving' | 'safe'>;
  /** Absent unless the module is a mirror that is started on a reachable node. */
  protection?: Schema<'ClusterStatusProtection'>;
  /** The level of the module's worst problem, apart from expected ones. */
  level: string;
  isInMaintenance: boolean;
  isUnderRepair: boolean;
  /** Restarts do not bring the application back, and the module keeps trying. */
  keepsFailing?: boolean;
  hasOnlyInnerProblems?: boolean;
  /** Where the application has data that a switchover would leave behind. */
  unreplicated?: string[];
  /** A start script has failed, so the application may not be running. */
  hasFailedStart: boolean;
  /** While the event stream is interrupted: when the connected node was last heard. */
  staleSince?: number;
}

/** The resources of checkers, and of monitored processes and services. */
export const CHECKER = /^(tcp|http|ping|intf|ip|module|custom|proc)\./;

const DRAWN =
  /^(vip\.assigned$|heartbeat\.|usersetting\.|farm\..*_0$|rfs\.(degraded|rei_progress|rei_eta|unreplicated_bytes)$)/;

const BY_NAME = new Intl.Collator('en', { numeric: true });

export function moduleNames(status: Status, { cluster }: LiveState): string[] {
  const names = new Set([
    ...[...status.modules, ...(status.replicas ?? [])].map((each) => each.module),
    ...Object.values(cluster).flatMap(({ modules }) =>
      Object.keys(modules).filter((name) => modules[name]?.state),
    ),
  ]);
  // Without a promotion, the module on a replica exists only for a drill, and must not be started.
  for (const { module, state } of status.replicas ?? []) {
    if (state !== 'promoted') names.delete(siteModule(module));
  }
  return [...names].sort(BY_NAME.compare);
}

export function moduleView(
  module: string,
  status: Status,
  live: LiveState,
  layout?: Schema<'LayoutModule'>,
): ModuleView {
  const report = status.modules.find((each) => each.module === module);
  const replica = replicaView(module, status, live);
  const replicaOf = status.replicas?.find((each) => siteModule(each.module) === module)?.module;
  const mode = report?.mode ?? layout?.mode ?? (replica ? 'mirror' : '');
  const names = new Set([...status.nodes.map((each) => each.node), ...Object.keys(live.cluster)]);
  if (replica) names.delete(replica.node);
  const all = [...names].map((node) => nodeView(module, node, status, live));
  const known = all.filter((each) => each.state || each.report);
  const isComplete =
    mode === 'light' || replicaOf !== undefined || (mode === 'mirror' && known.length >= 2);
  const nodes = all.filter(
    (each) =>
      known.includes(each) ||
      (!isComplete && !each.isReachable && layout?.nodes.includes(each.node)),
  );
  const isCurrent = nodes.every((each) =>
    each.isReachable ? !each.report?.state || reported(each.report) === each.state : !each.report,
  );
  const matter = status.matters.find((each) => each.module === module && !each.expected);
  const open = status.matters.filter((each) => each.module === module && each.level !== 'well');
  return {
    module,
    mode,
    nodes,
    replica,
    replicaOf,
    layout,
    report: report && isCurrent ? { serving: report.serving, safe: report.safe } : undefined,
    protection: report?.protection,
    level: matter?.level ?? 'well',
    isInMaintenance: status.matters.some(
      (each) => each.module === module && each.suspension?.kind === 'maintenance',
    ),
    isUnderRepair: status.matters.some((each) => each.module === module && each.code === 'REPAIR'),
    keepsFailing: status.matters.some(
      (each) => each.module === module && each.code === 'APPLICATION_FAILING',
    ),
    unreplicated: status.matters
      .filter(
        (each) =>
          each.module === module &&
          (each.code === 'DATA_NOT_REPLICATED' || each.code === 'STANDBY_DIFFERS'),
      )
      .map((each) => each.item),
    hasOnlyInnerProblems:
      open.length > 0 && open.every(({ code }) => INNER_PROBLEMS.includes(code)),
    hasFailedStart: failedStarts(module, status).length > 0,
    staleSince: live.staleSince,
  };
}

/** These move with a server or engine, and do not affect a failover. */
const INNER_PROBLEMS = ['UNIT_FAILED', 'CONTAINER_FAILING'];

/** The module that runs the application on a promoted replica. */
export function siteModule(module: string): string {
  return `${module}-replica`;
}

function replicaView(module: string, status: Status, live: LiveState): ReplicaView | undefined {
  const replica = status.replicas?.find((each) => each.module === module);
  if (!replica) return undefined;
  const site = nodeView(siteModule(module), replica.node, status, live);
  return {
    ...replica,
    isReachable: site.isReachable,
    isLagging: status.matters.some(
      (each) => each.module === module && each.code === 'REPLICA_LAGGING',
    ),
    runsApplication: isActive(site),
  };
}

/** Whether the application has moved to the replica, so that the pair must not start. */
export function isPromoted({ replica }: Pick<ModuleView, 'replica'>): boolean {
  return replica?.state === 'promoted';
}

export function failedStarts(module: string, { matters }: Status): Status['matters'] {
  return matters.filter(
    (each) =>
      each.module === module && each.code === 'START_SCRIPT_FAILED' && each.level !== 'well',
  );
}

function nodeView(module: string, node: string, status: Status, live: LiveState): NodeView {
  const source = own(live.cluster, node);
  const instance = own(source?.modules, module);
  const report = status.modules
    .find((each) => each.module === module)
    ?.nodes.find((each) => each.node === node);
  const isLost = status.nodes.some((each) => each.node === node && !each.heard);
  const isCutOff = source?.link === 'UNREACHABLE';
  return {
    node,
    state: instance?.state || (report ? reported(report) : ''),
    since: instance?.state ? instance.since : undefined,
    isReachable: !isLost && !isCutOff,
    unreachableSince: isCutOff ? source.since : undefined,
    isLost,
    isDrained: status.matters.some(
      ({ suspension }) => suspension?.kind === 'drain' && suspension.node === node,
    ),
    report,
    resources: drawnResources(instance),
  };
}

function reported({ state, substate }: Schema<'ClusterStatusInstance'>): string {
  return `${state} ${substate}`.trim();
}

function drawnResources(instance?: Instance): Record<string, string> {
  const drawn = Object.entries(instance?.resources ?? {}).filter(
    ([name]) => DRAWN.test(name) || CHECKER.test(name),
  );
  return Object.fromEntries(drawn.map(([name, { value }]) => [name, value]));
}

/** Whether the node is known to have one of these states, such as "STOP" or "PRIM Ready". */
export function isIn(node: NodeView | undefined, ...states: string[]): boolean {
  return node?.isReachable === true && states.some((state) => node.state.startsWith(state));
}

/** Whether the node has the role in which it runs the application. */
export function isActive(node: NodeView | undefined): boolean {
  return isIn(node, 'PRIM', 'ALONE', 'UP');
}

export function isChanging(node: NodeView): boolean {
  return node.isReachable && node.state.endsWith(' Transient');
}

/** Whether this secondary would take over by itself. */
export function hasFailover({ resources }: NodeView): boolean {
  return (
    resources['usersetting.failover'] !== 'off' && resources['usersetting.maintenance'] !== 'on'
  );
}

/** Whether the other node of a mirror is known to have newer data than this one. */
export function isBehind(target: NodeView | undefined, { nodes }: ModuleView): boolean {
  return (
    ['same', 'old', 'mixed'].includes(target?.report?.copy ?? '') &&
    nodes.some((each) => isIn(each, 'STOP', 'ALONE') && each.report?.copy === 'good')
  );
}

/** Whether an administrator still has to say which node of a mirror has the data. */
export function needsFirstStart({ mode, nodes, replica, replicaOf }: ModuleView): boolean {
  return (
    mode === 'mirror' &&
    !isPromoted({ replica }) &&
    !replicaOf &&
    nodes.some((each) => each.report?.copy === 'new') &&
    nodes.every((each) => !isActive(each) && (!each.report || each.report.copy === 'new'))
  );
}

export function nodeNames(nodes: NodeView[]): string[] {
  return nodes.map((each) => each.node);
}
