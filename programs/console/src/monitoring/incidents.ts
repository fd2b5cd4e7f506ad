import type { Schema } from '../api/types';

export const DAYS = 7;

type Kind =
  | 'pairLost'
  | 'siteLost'
  | 'failover'
  | 'takeover'
  | 'secondaryLost'
  | 'nodeLost'
  | 'failure'
  | 'splitBrain';

/** Something that has happened to a module on one node. */
export interface Occurrence {
  kind: Kind;
  module: string;
  node: string;
  /** The other node of a mirror. */
  peer: string;
  time: string;
  /** Absent for a replica, which has no log. */
  logId?: number;
}

/** Occurrences of one kind that are close in time, the earliest first. */
export type Incident = [Occurrence, ...Occurrence[]];

export type Line = Pick<Schema<'LogMessage'>, 'id' | 'time' | 'key' | 'text'>;

// The numbers are the keys of log messages, which never change.
const LOCAL_STATE = 512;
const HEARTBEAT_DOWN = 514;
const TAKEOVERS: Record<number, Kind> = { 504: 'takeover', 505: 'failover' };
const FAILURES: Record<number, Kind> = {
  516: 'failure',
  524: 'failure',
  525: 'failure',
  530: 'splitBrain',
  531: 'splitBrain',
  922: 'nodeLost',
};

/** Modules have their own timeouts, so one failure reaches them at different times. */
const SAME_INCIDENT_MS = 120_000;

/** A decision to continue without the peer counts only if the node then becomes ALONE. */
export function occurrencesIn(lines: Line[], place: Pick<Occurrence, 'module' | 'node' | 'peer'>) {
  const found: Occurrence[] = [];
  let state = '';
  let pending: Occurrence | undefined;
  for (const { id, time, key = 0, text } of [...lines].sort((a, b) => a.id - b.id)) {
    const here = (kind: Kind) => ({ ...place, kind, time, logId: id });
    const [takeover, failure] = [TAKEOVERS[key], FAILURES[key]];
    if (failure) found.push(here(failure));
    if (takeover) pending = here(takeover);
    if (key === HEARTBEAT_DOWN && state === 'PRIM Ready') pending = here('secondaryLost');
    if (key !== LOCAL_STATE) continue;
    state = text.split(' ').slice(-2).join(' ');
    if (pending && state.startsWith('ALONE')) {
      // The loss of one of several networks can precede a planned stop of the secondary by days.
      if (pending.kind !== 'secondaryLost' || isClose(pending, { time })) found.push(pending);
      pending = undefined;
    } else if (state.startsWith('STOP') || !state.endsWith('Transient')) {
      pending = undefined;
    }
  }
  return found;
}

/** The loss of the pair's site, which no module can log. */
export function siteLossesIn({ matters, replicas = [] }: Schema<'ClusterStatus'>, now: number) {
  const lost = matters
    .filter(({ code }) => code === 'REPLICA_WITHOUT_PAIR')
    .map(({ module, node, since }): Occurrence => ({
      kind: 'pairLost',
      module,
      node,
      peer: '',
      time: since,
    }));
  const promoted = replicas.flatMap(({ module, node, takeover }): Occurrence[] =>
    takeover && now - Date.parse(takeover) < DAYS * 86_400_000
      ? [{ kind: 'siteLost', module, node, peer: '', time: takeover }]
      : [],
  );
  return [...lost, ...promoted];
}

function isClose(earlier: { time: string }, later: { time: string }): boolean {
  return Date.parse(later.time) - Date.parse(earlier.time) <= SAME_INCIDENT_MS;
}

/** The newest first. */
export function incidentsOf(occurrences: Occurrence[]): Incident[] {
  const incidents: Incident[] = [];
  for (const each of [...occurrences].sort((a, b) => Date.parse(a.time) - Date.parse(b.time))) {
    const same = incidents.find(
      ([first, ...others]) =>
        first.kind === each.kind &&
        first.node === each.node &&
        first.peer === each.peer &&
        isClose(others.at(-1) ?? first, each),
    );
    if (same) same.push(each);
    else incidents.unshift([each]);
  }
  return incidents;
}
