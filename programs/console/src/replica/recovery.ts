import type { NodeJob } from '../actions/jobs';
import { store } from '../actions/store';

const OF_MODULE = ['restore', 'promote', 'failback'] as const;
const OF_ALL = ['promote-all', 'failback-all'] as const;
const OUTCOME_SHOWN_MS = 86_400_000;

/** A command `safekit replica KIND`, and the node that runs it. */
export type Recovery = { node: string } & (
  | { kind: (typeof OF_MODULE)[number]; module: string; point?: string }
  | { kind: (typeof OF_ALL)[number]; module?: undefined; point?: undefined }
);

/** The recovery whose dialog is open. It outlives its button, which a new state may remove. */
export const openRecovery = store<Recovery | undefined>(undefined);

export function moveOfAll(operation: string) {
  return OF_ALL.find((kind) => operation === `replica ${kind}`);
}

/** The module's last restore, promotion or failback of the past day. The newest job comes first. */
export function lastRecovery(jobs: NodeJob[], module: string, replica: string, now: number) {
  const last = jobs.find((job) =>
    moveOfAll(job.operation)
      ? job.node === replica
      : job.module === module && OF_MODULE.some((kind) => job.operation === `replica ${kind}`),
  );
  return last?.ended && now - Date.parse(last.ended) > OUTCOME_SHOWN_MS ? undefined : last;
}
