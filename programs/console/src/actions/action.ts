import { isActive, isIn, isPromoted, type ModuleView } from '../live/moduleView';
import type { Role } from '../session/role';

/** The words of each action's command. */
const COMMANDS = {
  start: 'start',
  stop: 'stop',
  restart: 'restart',
  forcestop: 'forcestop',
  swap: 'swap',
  keep: 'keep',
  prim: 'prim',
  primforce: 'primforce',
  second: 'second',
  secondFull: 'second fullsync',
  startAll: 'module start',
  stopAll: 'module stop',
  repair: 'repair',
  firstStart: 'module start --source',
  setVip: 'module set-vip',
  addDirectory: 'module add-directory',
  applyEdits: 'module apply',
  update: 'module update',
  undoUpdate: 'module update --undo',
  maintenanceOn: 'maintenance on',
  maintenanceOff: 'maintenance off',
  checkerOn: 'checker on',
  checkerOff: 'checker off',
  errdOn: 'errd on',
  errdOff: 'errd off',
  failoverOn: 'failover on',
  failoverOff: 'failover off',
  bootOn: 'boot on',
  bootOff: 'boot off',
  drain: 'node drain',
  resume: 'node resume',
  acknowledge: 'quarantine acknowledge',
  config: 'config',
  export: '-E',
  exportCluster: '-G',
  renewCertificate: 'certificate renew',
  addWitness: 'witness add',
  removeWitness: 'witness remove',
  addArbiter: 'arbiter add',
  removeArbiter: 'arbiter remove',
} as const;

export type Kind = keyof typeof COMMANDS;

export interface Action {
  kind: Kind;
  /** Empty for an action on a whole node. */
  module: string;
  /** The node that the action names, and to which it is sent. Empty for one on all nodes. */
  node: string;
  /** The values of the command's other parameters. */
  values?: {
    id?: string;
    directory?: string;
    /** Further directories, one on each line. */
    more?: string;
    source?: string;
    arbiter?: string;
    nodes?: string;
    duration?: string;
    reason?: string;
  };
}

export const SWITCHES = ['checker', 'errd', 'failover', 'boot'] as const;

/** The actions that change the configuration, and whose dialog shows a plan. */
const CHANGES = ['setVip', 'addDirectory', 'applyEdits', 'update', 'undoUpdate'] as const;

export type ChangeKind = (typeof CHANGES)[number];

export function isChange(kind: Kind): kind is ChangeKind {
  return CHANGES.some((each) => each === kind);
}

export function kindOfCommand(words: string): Kind | undefined {
  return (Object.keys(COMMANDS) as Kind[]).find((kind) => COMMANDS[kind] === words);
}

export function roleFor(kind: Kind): Role {
  const forAdmins: Kind[] = [
    ...CHANGES,
    'config',
    'export',
    'exportCluster',
    'renewCertificate',
    'addWitness',
    'removeWitness',
    'addArbiter',
    'removeArbiter',
  ];
  return forAdmins.includes(kind) ? 'ADMIN' : 'CONTROL';
}

/** A waiting module refuses a forced start, so the console stops it first. */
export function stopsFirst({ kind, node }: Action, view?: ModuleView): boolean {
  const target = view?.nodes.find((each) => each.node === node);
  return (kind === 'prim' || kind === 'primforce') && isIn(target, 'WAIT');
}

/** The equivalent commands, each as its words. */
export function commandsOf(action: Action, view?: ModuleView): string[][] {
  const { kind, module, values = {} } = action;
  const option = (name: string, value?: string) => (value ? [name, value] : []);
  const command = [
    'safekit',
    ...option('-H', values.nodes),
    ...COMMANDS[kind].split(' '),
    ...(values.id ? [values.id] : []),
    ...(values.arbiter ? [values.arbiter] : []),
    ...(kind === 'export' ? [module] : option('-m', module)),
    ...option('--for', values.duration),
    ...option('--reason', values.reason),
  ];
  const before = stopsFirst(action, view) ? ['stop', 'waitstop'] : [];
  return [...before.map((word) => ['safekit', word, '-m', module]), command];
}

/**
 * The value of `expect` for the states on the screen. It leaves out the nodes for which the
 * receiving node may have another answer than the events: those that have not reported a state, and
 * those that have only just become unreachable.
 */
export function expectedStates({ mode, nodes }: ModuleView): string | undefined {
  const states = nodes.flatMap(({ node, state, isReachable, isLost, report }) => {
    if (isReachable && report?.state) return [`${node}=${state}`];
    return isLost && mode === 'mirror' ? [`${node}=UNKNOWN`] : [];
  });
  return states.join(',') || undefined;
}

export type Obstacle =
  | 'stale'
  | 'unreachable'
  | 'running'
  | 'stopped'
  | 'notReady'
  | 'notInSync'
  | 'otherPrimary'
  | 'noPrimary'
  | 'notStopped'
  | 'underRepair'
  | 'promoted'
  | 'allRunning'
  | 'allStopped';

const STARTS: Kind[] = [
  'start',
  'startAll',
  'keep',
  'prim',
  'primforce',
  'second',
  'secondFull',
  'repair',
];

/** Why an action is not possible now. docs/manual/states.md has the commands by state. */
export function obstacleTo({ kind, node }: Action, view?: ModuleView): Obstacle | undefined {
  if (!view) return undefined;
  const target = view.nodes.find((each) => each.node === node);
  const others = view.nodes.filter((each) => each !== target);
  const unless = (condition: boolean, obstacle: Obstacle) => (condition ? undefined : obstacle);
  if (view.staleSince !== undefined) return 'stale';
  if (target && !target.isReachable) return 'unreachable';
  if (isPromoted(view) && STARTS.includes(kind)) return 'promoted';
  if (view.isUnderRepair && (kind === 'restart' || kind === 'swap')) return 'underRepair';
  switch (kind) {
    case 'start':
      return unless(isIn(target, 'STOP'), 'running');
    case 'stop':
    case 'forcestop':
      return unless(!isIn(target, 'STOP'), 'stopped');
    case 'restart':
      return unless(target?.state.endsWith(' Ready') === true, 'notReady');
    case 'swap':
      return unless(
        isIn(target, 'SECOND Ready') && others.some((each) => isIn(each, 'PRIM Ready')),
        'notInSync',
      );
    case 'prim':
    case 'primforce':
      return (
        unless(isIn(target, 'STOP', 'WAIT'), 'running') ??
        unless(!others.some(isActive), 'otherPrimary')
      );
    case 'second':
    case 'secondFull':
      return (
        unless(isIn(target, 'STOP') || (kind === 'second' && isIn(target, 'WAIT')), 'running') ??
        unless(others.some(isActive), 'noPrimary')
      );
    case 'repair':
      return unless(view.keepsFailing === true || !view.nodes.some(isActive), 'notStopped');
    case 'startAll':
      return unless(
        view.isUnderRepair || view.nodes.some((each) => isIn(each, 'STOP')),
        'allRunning',
      );
    case 'stopAll':
      return unless(
        view.nodes.some((each) => each.isReachable && !isIn(each, 'STOP')),
        'allStopped',
      );
    default:
      return undefined;
  }
}
