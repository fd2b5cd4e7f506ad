import { Content } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { announce } from '../actions/announcements';
import { api, result } from '../api/client';
import type { Job } from '../api/jobs';
import { commandLine } from '../ui/Command';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { Loaded } from '../ui/Loaded';
import { type Recovery, wordsOfRecovery } from './recovery';

/** ReplicaOperations.LOSSLESS_PLAN, which is never translated. */
const LOSSLESS_PLAN = 'This is a planned move, which loses nothing.';

function post(
  recovery: Recovery,
  options: { dryRun?: true; yes?: true; planned?: true },
): Promise<unknown> {
  const client = api(recovery.node);
  if (recovery.module === undefined) {
    return result(client.POST(`/replica/${recovery.kind}`, { body: options }));
  }
  const params = { path: { module: recovery.module } };
  const body = { ...options, point: recovery.point };
  switch (recovery.source) {
    case 'backup':
      return result(
        client.POST('/modules/{module}/backup/restore', {
          params,
          body: { ...options, backup: recovery.point },
        }),
      );
    case 'point':
      return result(client.POST(`/modules/{module}/point/${recovery.kind}`, { params, body }));
    default:
      return result(client.POST(`/modules/{module}/replica/${recovery.kind}`, { params, body }));
  }
}

/** Shows the plan of a dry run, and starts the job. */
export function RecoveryDialog({ recovery, onClose }: { recovery: Recovery; onClose: () => void }) {
  const { kind, module, node } = recovery;
  const { t } = useTranslation('replica');
  const plan = useQuery({
    queryKey: ['replica-plan', recovery],
    queryFn: async () =>
      ((await post(recovery, { dryRun: true })) as { diagnostics: string[] }).diagnostics,
    gcTime: 0,
  });
  const isFailback = kind.startsWith('failback');
  // The primary may be lost by the time that the user agrees.
  const planned = (!isFailback && plan.data?.includes(LOSSLESS_PLAN)) || undefined;
  const words = [...wordsOfRecovery(recovery), ...(planned ? ['--planned'] : [])];
  const title = t(`confirm.${kind}`, { module, node });
  async function run() {
    const { job } = (await post(recovery, { yes: true, planned })) as Job;
    announce({ node, id: job.id, title });
  }
  return (
    <ConfirmDialog
      isDangerous
      isWide
      title={t(kind)}
      confirm={title}
      command={{ node, text: commandLine(...words) }}
      typeToConfirm={plan.isSuccess && !planned && !isFailback ? (module ?? node) : undefined}
      isDisabled={!plan.isSuccess}
      run={run}
      onClose={onClose}
    >
      <Loaded query={plan}>
        {(lines) => (
          <Content lang="en" role="status">
            {lines.map((line, index) => (
              <p key={index}>{line}</p>
            ))}
          </Content>
        )}
      </Loaded>
    </ConfirmDialog>
  );
}
