import { modulePath } from '../actions/offers';

export const NODE_TABS = [
  'logs',
  'services',
  'application',
  'resources',
  'replication',
  'information',
] as const;
export const MODULE_TABS = [
  'overview',
  'timeline',
  'health',
  'drill',
  'undo',
  'backups',
  'replica',
  'quarantine',
  'whatif',
] as const;

export type Tab = (typeof NODE_TABS)[number] | (typeof MODULE_TABS)[number];

/** The tabs by the question that they answer. A group opens on its first tab. */
export const GROUPS = {
  overview: ['overview'],
  history: ['timeline', 'logs', 'application'],
  operation: ['services', 'resources', 'information'],
  data: ['replication', 'undo', 'replica', 'backups', 'quarantine'],
  readiness: ['health', 'drill', 'whatif'],
} as const satisfies Record<string, readonly Tab[]>;

/** A tab of the whole module keeps the node in its query, for the way back. */
export function tabPath(module: string, node: string, tab: Tab): string {
  return NODE_TABS.some((each) => each === tab)
    ? modulePath(module, tab, node)
    : `${modulePath(module, tab)}?${new URLSearchParams({ node })}`;
}

/** How many later lines, verbose ones included, are shown above a line that a link selects. */
const LINES_AFTER = 20;

/** The log around one of its lines, or else up to a time. */
export function logPath(module: string, node: string, at: { logId?: number; time: string }) {
  const query =
    at.logId === undefined
      ? 'until=' + encodeURIComponent(at.time)
      : `before=${at.logId + LINES_AFTER}&line=${at.logId}`;
  return `${tabPath(module, node, 'logs')}?${query}`;
}
