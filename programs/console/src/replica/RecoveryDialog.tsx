import { Content } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { api, result } from '../api/client';
import type { Job } from '../api/jobs';
import { commandLine } from '../ui/Command';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { Loaded } from '../ui/Loaded';

/** ReplicaOperations.LOSSLESS_PLAN, which is never translated. */
const LOSSLESS_PLAN = 'This is a planned move, which loses nothing.';

export interface Recovery {
  kind: 'restore' | 'promote' | 'failback';
  /** The node that runs the command. */
  node: string;
  point?: string;
}

interface Props {
  module: string;
  recovery: Recovery;
  onStart: (job: Job) => void;
  onClose: () => void;
}

/** Shows the plan of a dry run, and starts the job. */
export function RecoveryDialog({ module, recovery, onStart, onClose }: Props) {
  const { kind, node, point } = recovery;
  const { t } = useTranslation('replica');
  const post = (options: { dryRun?: true; yes?: true; planned?: true }): Promise<unknown> =>
    result(
      api(node).POST(`/modules/{module}/replica/${kind}`, {
        params: { path: { module } },
        body: { ...options, point },
      }),
    );
  const plan = useQuery({
    queryKey: ['replica-plan', module, recovery],
    queryFn: async () => ((await post({ dryRun: true })) as { diagnostics: string[] }).diagnostics,
    gcTime: 0,
  });
  // The primary may be lost by the time that the user agrees.
  const planned = plan.data?.includes(LOSSLESS_PLAN) || undefined;
  const options = [...(point ? ['--at', point] : []), ...(planned ? ['--planned'] : [])];
  return (
    <ConfirmDialog
      isDangerous
      isWide
      title={t(kind)}
      confirm={t(`confirm.${kind}`, { module, node })}
      command={{ node, text: commandLine('safekit', 'replica', kind, '-m', module, ...options) }}
      typeToConfirm={plan.isSuccess && !planned && kind !== 'failback' ? module : undefined}
      isDisabled={!plan.isSuccess}
      run={async () => onStart((await post({ yes: true, planned })) as Job)}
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
