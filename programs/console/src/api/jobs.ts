import { api, result } from './client';
import { ApiError } from './errors';
import type { Schema } from './types';

export type Job = Schema<'JobReport'>;

/**
 * Follows the job that a request starts, until it has succeeded. A failed job is thrown as an
 * ApiError. `node` must be the node to which the request was sent.
 */
export async function runJob(
  request: Promise<{ data?: Job }>,
  node?: string,
  onProgress?: (job: Job) => void,
): Promise<Job> {
  let report = await result(request);
  onProgress?.(report);
  while (report.job.state === 'RUNNING') {
    const params = { path: { id: report.job.id }, query: { wait: 1 } };
    report = await result(api(node).GET('/actions/{id}', { params }));
    onProgress?.(report);
  }
  const failure = failureOf(report);
  if (failure) throw failure;
  return report;
}

export function failureOf(job: Job): ApiError | undefined {
  return job.problem && new ApiError(job.problem, diagnosticsOf(job));
}

/** What a job has printed. Its problem may only say which node has refused, and a step says why. */
export function diagnosticsOf({ steps, output }: Job): string[] {
  const printed = steps.filter(({ state }) => !state).map(({ text }) => text);
  return [...printed, output].flatMap((text) => text.split('\n')).filter(Boolean);
}
