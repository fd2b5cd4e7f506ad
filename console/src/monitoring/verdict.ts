import type { Schema } from '../api/types';
import {
  isActive,
  isActiveState,
  isChanging,
  isIn,
  type ModuleView,
  nodeNames,
} from '../live/moduleView';

import type { Tone } from './summary';

type Matter = Schema<'ClusterStatusFinding'>;

/** A node of a mirror that sees its peer in another state than the peer itself reports. */
export interface Disagreement {
  module: string;
  node: string;
  peer: string;
  seen: string;
  reported: string;
}

/** Each transition has short ones, so only those that last mean something. */
export function disagreementsOf({ module, mode, nodes }: ModuleView): Disagreement[] {
  const settled = nodes.filter(
    (each) => each.isReachable && each.state && !isChanging(each) && !isIn(each, 'STOP'),
  );
  if (mode !== 'mirror' || settled.length !== 2) return [];
  return settled.flatMap(({ node, resources }, index) => {
    const seen = resources['state.remote'];
    const peer = settled[1 - index];
    return peer && seen && seen !== peer.state
      ? [{ module, node, peer: peer.node, seen, reported: peer.state }]
      : [];
  });
}

export function hasSplitBrain({ mode, nodes }: ModuleView): boolean {
  return (
    mode === 'mirror' && nodes.filter((each) => isActive(each) && !isChanging(each)).length > 1
  );
}

/** The status report knows nothing of a module whose nodes are all unreachable. */
function wasLostWhileRunning({ nodes }: ModuleView): boolean {
  return (
    nodes.every((each) => !each.isReachable) && nodes.some(({ state }) => isActiveState(state))
  );
}

/** That there is no cluster or no module yet. The page explains this in its own words. */
export function isAboutSetup({ code }: Matter): boolean {
  return code === 'NO_CLUSTER' || code === 'NO_MODULE';
}

/** What has a banner is listed again only if there is more to do than to end it. */
function problemsOf(matters: Matter[]): Matter[] {
  return matters.filter(
    (each) => !isAboutSetup(each) && (!each.suspension || each.steps.length > 1),
  );
}

/** A root cause with its consequences. */
export interface Group {
  cause: Matter;
  effects: Matter[];
  worst: Matter;
}

/** The groups in the order of the report, which begins with the worst problem. */
export function groupsOf(matters: Matter[]): Group[] {
  const groups = new Map<Matter, Group>();
  for (const each of problemsOf(matters)) {
    const cause = matters.find(({ id }) => id === each.causedBy) ?? each;
    const group = groups.get(cause) ?? { cause, effects: [], worst: each };
    if (each !== cause) group.effects.push(each);
    groups.set(cause, group);
  }
  return [...groups.values()];
}

export interface Verdict {
  key:
    | 'stale'
    | 'splitBrain'
    | 'disagreement'
    | 'down'
    | 'maybeDown'
    | 'critical'
    | 'attention'
    | 'planned'
    | 'setup'
    | 'silent'
    | 'checking'
    | 'well';
  tone: Tone;
  /** The modules or nodes that the headline names. */
  names?: string[];
  count?: number;
}

interface Facts {
  status: Schema<'ClusterStatus'>;
  modules: ModuleView[];
  disagreements: Disagreement[];
  /** Whether the events or the status report have stopped arriving. */
  isStale: boolean;
}

export function verdictOf({ status, modules, disagreements, isStale }: Facts): Verdict {
  const about = (key: Verdict['key'], names: string[]): Verdict => {
    const distinct = [...new Set(names)];
    return { key, tone: 'danger', names: distinct, count: distinct.length };
  };
  const names = (items: { module: string }[]) => items.map((each) => each.module);
  if (isStale) return { key: 'stale', tone: 'unknown' };
  const split = modules.filter(hasSplitBrain);
  if (split.length > 0) return about('splitBrain', names(split));
  if (disagreements.length > 0) return about('disagreement', names(disagreements));
  const open = groupsOf(status.matters)
    .map(({ worst }) => worst)
    .filter((each) => each.level !== 'well' && !each.expected);
  const count = open.length;
  const critical = open.find((each) => each.level === 'down');
  if (critical) {
    const idle = status.modules.filter(
      ({ module, serving }) =>
        serving.length === 0 &&
        status.matters.some(
          (each) => each.module === module && each.level === 'down' && !each.expected,
        ),
    );
    if (idle.length === 0) return about('critical', [critical.title]);
    // After a switchover, the events show the new primary before the report does.
    const isBack = (name: string) =>
      modules.some(
        ({ module, report, nodes }) => module === name && !report && nodes.some(isActive),
      );
    if (names(idle).every(isBack)) return { key: 'checking', tone: 'info' };
    return about(idle.every((each) => each.known) ? 'down' : 'maybeDown', names(idle));
  }
  const lost = modules.filter(wasLostWhileRunning);
  if (lost.length > 0) return about('maybeDown', names(lost));
  if (count === 0 && status.level === 'down') return { key: 'checking', tone: 'info' };
  if (count === 0 && status.matters.some(isAboutSetup)) return { key: 'setup', tone: 'neutral' };
  if (status.level !== 'well') {
    return { key: count > 0 ? 'attention' : 'planned', tone: 'warning', count };
  }
  // The next report can take seconds, and the events are already ahead of this one.
  const silent = modules.flatMap(({ nodes }) => nodes.filter((each) => !each.isReachable));
  if (silent.length > 0) return { ...about('silent', nodeNames(silent)), tone: 'warning' };

  const isCurrent = modules.every((each) => each.report);
  return isCurrent ? { key: 'well', tone: 'success' } : { key: 'checking', tone: 'info' };
}
