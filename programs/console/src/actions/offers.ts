import type { Schema } from '../api/types';
import { isIn, type ModuleView, needsFirstStart } from '../live/moduleView';
import type texts from '../locales/en/actions.json';
import { moveOfAll, type Recovery } from '../replica/recovery';
import { type Action, type Kind, kindOfCommand } from './action';

/** The acknowledgement of a warning, and the node that stores it. */
export interface Acknowledgement {
  code: string;
  module: string;
  node: string;
}

/** The form in which the console offers a remedy. */
export type Offer =
  | { action: Action }
  | { recovery: Recovery }
  | { withdraw: Acknowledgement }
  | { link: keyof typeof texts.link; to: string; node: string }
  | { command: string; node: string };

/** Commands that only show something, and the pages that show the same. */
const NODE_PAGES: Record<string, 'logs' | 'application' | 'resources'> = {
  log: 'logs',
  'log application': 'application',
  'history log': 'logs',
  waitstart: 'logs',
  waitstate: 'logs',
  state: 'resources',
};
const MODULE_PAGES: Record<
  string,
  'timeline' | 'health' | 'drill' | 'undo' | 'backups' | 'replica' | 'quarantine'
> = {
  'point list': 'undo',
  'point changes': 'undo',
  'point enable': 'undo',
  'point disable': 'undo',
  'backup now': 'backups',
  'replica list': 'replica',
  'replica promote': 'replica',
  'replica failback': 'replica',
  drill: 'drill',
  'drill report': 'drill',
  why: 'timeline',
  healthcheck: 'health',
  'quarantine list': 'quarantine',
  'quarantine show': 'quarantine',
};

const ON_ALL_NODES: Kind[] = ['startAll', 'stopAll', 'repair', 'maintenanceOn', 'maintenanceOff'];
/** Without a node, these are meant for the node that the administrator chooses. */
const ON_CHOSEN_NODE: Kind[] = ['start', 'stop', 'prim', 'primforce', 'second', 'secondFull'];
/** The API does not pass these on to another node. */
const ON_CONNECTED_NODE: Kind[] = ['export', 'exportCluster'];

export function modulePath(module: string, page: string, node?: string): string {
  const onNode = node ? `/nodes/${encodeURIComponent(node)}` : '';
  return `/monitoring/modules/${encodeURIComponent(module)}${onNode}/${page}`;
}

/** The buttons for a step; for one that the console cannot take, its command. */
export function offersFor(step: Schema<'Remedy'>, self: string, view?: ModuleView): Offer[] {
  const offers = step.action && (linksFor(step, self) ?? actionsFor(step, self, view));
  return offers ?? [{ command: step.command, node: step.node }];
}

function linksFor({ action, ...step }: Schema<'Remedy'>, self: string): Offer[] | undefined {
  const { operation = '', module = '' } = action ?? {};
  const node = step.node || self;
  const link = (name: keyof typeof texts.link, to: string) => [{ link: name, to, node }];
  if (operation === 'waitstate' && action?.arguments.state === 'SECOND') {
    return link('replication', modulePath(module, 'replication', node));
  }
  const nodePage = NODE_PAGES[operation];
  if (module && nodePage) return link(nodePage, modulePath(module, nodePage, node));
  const modulePage = MODULE_PAGES[operation];
  const query = action?.arguments.isolated ? '?kind=isolated' : '';
  const drill = operation === 'drill report' ? 'drillReport' : query ? 'isolatedDrill' : undefined;
  if (module && modulePage)
    return link(drill ?? modulePage, modulePath(module, modulePage) + query);
  if (node !== self) return undefined;
  if (operation === 'cluster config' || (operation === 'init' && !self)) {
    return link('cluster', '/configuration/cluster/config');
  }
  return operation === 'init' ? link('modules', '/configuration/modules') : undefined;
}

function actionsFor(step: Schema<'Remedy'>, self: string, view?: ModuleView): Offer[] | undefined {
  const { operation = '', module = '', arguments: given = {} } = step.action ?? {};
  const { value, fullsync, id, nodes, node: arbiter, directory, more, source, ...unknown } = given;
  const kind = kindOfCommand([operation, value, fullsync && 'fullsync'].filter(Boolean).join(' '));
  const node = step.node || self;
  if (operation === 'unacknowledge' && given.code) {
    return [{ withdraw: { code: given.code, module, node } }];
  }
  const move = moveOfAll(operation);
  if (move && Object.keys(given).length === 0) return [{ recovery: { kind: move, node } }];
  if (kind === 'keep' && given.node && Object.keys(given).length === 1) {
    return [{ action: { kind, module, node: given.node } }];
  }
  // A button must do exactly what the command does.
  if (!kind || Object.keys(unknown).length > 0) return undefined;
  if (source !== undefined && kind !== 'addDirectory') return undefined;
  if ((kind === 'addArbiter') !== (arbiter !== undefined)) return undefined;
  if (arbiter?.startsWith('s3:')) return undefined; // The command prompts for a key.
  if (ON_CONNECTED_NODE.includes(kind) ? node !== self : nodes !== undefined) return undefined;
  const on = (name: string) => ({
    action: { kind, module, node: name, values: { id, nodes, arbiter, directory, more, source } },
  });
  if (ON_ALL_NODES.includes(kind)) return [on('')];
  if (!step.node && view && ON_CHOSEN_NODE.includes(kind)) {
    return view.nodes.map((each) => on(each.node));
  }
  if (kind === 'swap') {
    // The command runs on either node, but the button names the new primary.
    const secondary = view?.nodes.find((each) => isIn(each, 'SECOND'));
    return secondary && [on(secondary.node)];
  }
  return [on(node)];
}

/** Whether the steps are those of a first start, which has a dialog of its own. */
export function isFirstStart(steps: Schema<'Remedy'>[], view?: ModuleView): boolean {
  const choosesPrimary = steps.some(
    ({ action }) => action?.operation === 'prim' || action?.arguments.source !== undefined,
  );
  return choosesPrimary && view !== undefined && needsFirstStart(view);
}
