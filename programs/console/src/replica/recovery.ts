import type { NodeJob } from '../actions/jobs';
import { store } from '../actions/store';

const OF_MODULE = ['restore', 'promote', 'failback'] as const;
const OF_ALL = ['promote-all', 'failback-all'] as const;
const RESTORES = ['point rollback', 'point restore', 'replica restore', 'backup restore'];
const OUTCOME_SHOWN_MS = 86_400_000;

/** The first word of the commands for the history, the replica and the backups. */
export type Source = 'point' | 'replica' | 'backup';

/**
 * A command `safekit SOURCE KIND`, and the node that runs it. The default source is the replica.
 * `point` is the exact time of a recovery point, or the ID of a backup.
 */
export type Recovery = { node: string } & (
  | { source?: undefined; kind: (typeof OF_MODULE)[number]; module: string; point?: string }
  | { source: Source; kind: 'restore'; module: string; point: string }
  | { source: 'point'; kind: 'rollback'; module: string; point: string }
  | { source?: undefined; kind: (typeof OF_ALL)[number]; module?: undefined; point?: undefined }
);

/** The recovery whose dialog is open. It outlives its button, which a new state may remove. */
export const openRecovery = store<Recovery | undefined>(undefined);

export function wordsOfRecovery({ source = 'replica', kind, module, point }: Recovery): string[] {
  const choice = point ? (source === 'backup' ? [point] : ['--at', point]) : [];
  return ['safekit', source, kind, ...(module ? ['-m', module] : []), ...choice];
}

export function moveOfAll(operation: string) {
  return OF_ALL.find((kind) => operation === `replica ${kind}`);
}

/** The module's last restore, promotion or failback of the past day. The newest job comes first. */
export function lastRecovery(jobs: NodeJob[], module: string, replica: string, now: number) {
  return recent(
    now,
    jobs.find((job) =>
      moveOfAll(job.operation)
        ? job.node === replica
        : job.module === module && OF_MODULE.some((kind) => job.operation === `replica ${kind}`),
    ),
  );
}

/** The module's last rollback or restore of the past day, from any source. */
export function lastRestore(jobs: NodeJob[], module: string, now: number) {
  return recent(
    now,
    jobs.find((job) => job.module === module && RESTORES.includes(job.operation)),
  );
}

function recent(now: number, last?: NodeJob) {
  return last?.ended && now - Date.parse(last.ended) > OUTCOME_SHOWN_MS ? undefined : last;
}
