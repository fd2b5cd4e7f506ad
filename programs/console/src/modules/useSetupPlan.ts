import { useMutation } from '@tanstack/react-query';
import { api, result } from '../api/client';
import type { initRequest } from './answers';

type Request = ReturnType<typeof initRequest>;

/** Has the nodes check the answers. The verdict is valid only until one of them changes. */
export function useSetupPlan(request: Request) {
  const check = useMutation({
    mutationFn: (body: Request) => result(api().POST('/init/verify', { body })),
  });
  const isCurrent = JSON.stringify(check.variables) === JSON.stringify(request);
  const verdict = isCurrent ? check.data : undefined;
  return {
    verdict,
    isAccepted: verdict?.unanswered.length === 0 && Object.keys(verdict.errors).length === 0,
    isLoading: check.isPending,
    load: () => check.mutateAsync(request),
    reset: check.reset,
  };
}
