import type { Schema } from '../api/types';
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

/** A root cause with its consequences. */
export interface Group {
  cause: Matter;
  effects: Matter[];
  worst: Matter;
  /** Notices about these problems, such as their acknowledgements. */
  notes: Matter[];
}

/** The groups in the order of the report, which begins with the worst problem. */
export function groupsOf(matters: Matter[]): Group[] {
  const groups = new Map<Matter, Group>();
  const listed = matters.filter(isListed);
  for (const each of listed) {
    if (listed.some(({ id }) => id === each.item)) continue;
    const cause = matters.find(({ id }) => id === each.causedBy) ?? each;
    const group = groups.get(cause) ?? { cause, effects: [], worst: each, notes: [] };
    if (each !== cause) group.effects.push(each);
    group.notes.push(...listed.filter(({ item }) => item === each.id));
    groups.set(cause, group);
  }
  return [...groups.values()];
}

export interface Verdict {
  key: 'stale' | 'critical' | 'attention' | 'unprotected' | 'planned' | 'setup' | 'well';
  tone: Tone;
  /** The title of the first critical problem. */
  title?: string;
  /** The number of root causes that need attention. */
  count?: number;
  /** The module that is not protected yet. */
  module?: string;
}

/** The headline for a node's verdict. The console itself judges only whether that is stale. */
export function verdictOf({ level, matters }: Schema<'ClusterStatus'>, isStale: boolean): Verdict {
  if (isStale) return { key: 'stale', tone: 'unknown' };
  if (level === 'well') return { key: 'well', tone: 'success' };
  const open = matters.filter((each) => each.level !== 'well' && !each.expected);
  const [worst] = open;
  if (worst?.level === 'down') return { key: 'critical', tone: 'danger', title: worst.title };
  const count = new Set(open.map((each) => each.causedBy ?? each.id)).size;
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
