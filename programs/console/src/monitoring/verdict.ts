import type { Schema } from '../api/types';
import { isActive, type ModuleView } from '../live/moduleView';
import { groupBy, keyOf, type Shared } from './shared';
import type { Tone } from './summary';

export type Matter = Schema<'ClusterStatusFinding'>;

/** That there is no cluster or no module yet. The page explains this in its own words. */
export function isAboutSetup({ code }: Matter): boolean {
  return code === 'NO_CLUSTER' || code === 'NO_MODULE';
}

/** What has a banner is listed again only if it is critical, or there is more to do than to end it. */
function isListed(matter: Matter): boolean {
  return (
    !isAboutSetup(matter) &&
    (!matter.suspension || matter.level === 'down' || matter.steps.length > 1)
  );
}

/** Whether it is neither a notice nor the expected result of planned work. */
export function isUrgent({ level, expected }: Matter): boolean {
  return level !== 'well' && !expected;
}

/** A root cause, which several modules may report, with its consequences. */
export interface Group {
  cause: Shared;
  effects: Shared[];
  worst: Matter;
  /** Notices about these problems, such as their acknowledgements. */
  notes: Matter[];
}

/** Quarantines pile up, so their notices share an entry whatever their reasons. */
function groupKey(cause: Matter): string {
  return cause.code === 'QUARANTINE' && cause.level === 'well' ? cause.code : keyOf(cause);
}

/**
 * The loss of a site comes first, because nothing can be run on its unreachable nodes. A promotion
 * comes before the other warnings, which name those nodes.
 */
function inOrder(matters: Matter[]): Matter[] {
  const rank = ({ code, level }: Matter) => {
    if (code === 'REPLICA_WITHOUT_PAIR' && level !== 'well') return 0;
    if (level === 'down') return 1;
    return code === 'REPLICA_PROMOTED' && level !== 'well' ? 2 : 3;
  };
  return [...matters].sort((a, b) => rank(a) - rank(b));
}

function causeOf(matter: Matter, matters: Matter[]): Matter {
  return matters.find(({ id }) => id === matter.causedBy) ?? matter;
}

/** The groups in the order of the report, which begins with the worst problem. */
export function groupsOf(matters: Matter[]): Group[] {
  const listed = inOrder(matters).filter(isListed);
  const problems = listed.filter(({ item }) => listed.every(({ id }) => id !== item));
  return groupBy(problems, (each) => groupKey(causeOf(each, matters))).map((members) => {
    const causes = [...new Set(members.map((each) => causeOf(each, matters)))] as Shared;
    const effects = members.filter((each) => !causes.includes(each));
    return {
      cause: causes,
      effects: groupBy(effects, keyOf),
      worst: members[0],
      notes: listed.filter(({ item }) => members.some(({ id }) => id === item)),
    };
  });
}

/** The recent failovers, with one entry for each direction. */
export function failoversOf(matters: Matter[]): Shared[] {
  const done = matters.filter(({ code }) => code === 'FAILOVER_DONE');
  return groupBy(done, ({ item, node }) => `${item} ${node}`);
}

/** The promoted replicas, with one entry for each node. */
export function promotionsOf({ replicas = [] }: Schema<'ClusterStatus'>) {
  const promoted = replicas.flatMap(({ module, node, promoted, addresses = [] }) =>
    promoted ? [{ module, node, promoted, addresses }] : [],
  );
  return groupBy(promoted, ({ node }) => node);
}

export interface Verdict {
  key: 'stale' | 'critical' | 'attention' | 'unprotected' | 'planned' | 'setup' | 'well';
  tone: Tone;
  /** The first critical problem, in all the modules that have it. */
  worst?: Shared;
  /** The number of root causes that need attention. */
  count?: number;
  /** The module that is not protected yet. */
  module?: string;
}

/** Whether events have shown the loss of a primary, which the last report does not know yet. */
export function isOvertaken({ level }: Schema<'ClusterStatus'>, modules: ModuleView[]): boolean {
  return (
    level === 'well' &&
    modules.some(({ nodes, report }) => !report && nodes.length > 0 && !nodes.some(isActive))
  );
}

/** The headline for a node's verdict. The console itself judges only whether that is stale. */
export function verdictOf({ level, matters }: Schema<'ClusterStatus'>, isStale: boolean): Verdict {
  if (isStale) return { key: 'stale', tone: 'unknown' };
  if (level === 'well') return { key: 'well', tone: 'success' };
  const open = inOrder(matters).filter(isUrgent);
  const [worst] = groupBy(open, keyOf).filter(([first]) => first.level === 'down');
  if (worst) return { key: 'critical', tone: 'danger', worst };
  const count = new Set(open.map((each) => keyOf(causeOf(each, matters)))).size;
  if (count > 0) return { key: 'attention', tone: 'warning', count };
  const unprotected = matters.find(({ code }) =>
    /^(FIRST_PRIMARY_NEEDED|NEVER_STARTED|IMPORT_(PENDING|RUNNING)|RESYNCING)$/.test(code ?? ''),
  );
  if (unprotected) {
    const tone = unprotected.code === 'RESYNCING' ? 'info' : 'warning';
    return { key: 'unprotected', tone, module: unprotected.module };
  }
  return matters.some(isAboutSetup)
    ? { key: 'setup', tone: 'neutral' }
    : { key: 'planned', tone: 'info' };
}
