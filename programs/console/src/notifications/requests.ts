import { queryOptions } from '@tanstack/react-query';
import { api, result } from '../api/client';
import { runJob } from '../api/jobs';
import { reload } from '../api/queries';
import type { Schema } from '../api/types';
import { type Draft, mailBody, programBody, webhookBody } from './draft';

/** No event reports a delivery. */
export const notificationsQuery = queryOptions({
  queryKey: ['notifications'],
  queryFn: () => result(api().GET('/notifications')),
  refetchInterval: 10_000,
  refetchOnWindowFocus: true,
});

/** Sends a change and returns its warnings, such as the nodes that have not received it. */
async function change(request: Promise<{ data?: Schema<'Changed'> }>): Promise<string[]> {
  const { warnings } = await result(request);
  await reload({ queryKey: notificationsQuery.queryKey });
  return warnings;
}

export function saveTarget(draft: Draft) {
  const params = { path: { name: draft.name.trim() } };
  switch (draft.kind) {
    case 'mail':
      return change(api().PUT('/notifications/mail/{name}', { params, body: mailBody(draft) }));
    case 'webhook':
      return change(
        api().PUT('/notifications/webhook/{name}', { params, body: webhookBody(draft) }),
      );
    case 'program':
      return change(
        api().PUT('/notifications/program/{name}', { params, body: programBody(draft) }),
      );
  }
}

export function removeTarget(name: string) {
  return change(api().DELETE('/notifications/targets/{name}', { params: { path: { name } } }));
}

export function switchNotifications(word: 'enable' | 'disable') {
  return change(api().POST(`/notifications/${word}`));
}

export async function testTarget(name: string) {
  const job = await runJob(api().POST('/notifications/test', { body: { name } }));
  return (job.result as Schema<'TestReport'>).attempts;
}
