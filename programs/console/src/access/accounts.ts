import { queryOptions } from '@tanstack/react-query';
import { api, result } from '../api/client';
import { reload, sessionQuery } from '../api/queries';

/** Requests and commands spell the roles differently from results. */
export const ROLE_WORDS = { MONITOR: 'Monitor', CONTROL: 'Control', ADMIN: 'Admin' } as const;

/** No event reports a change of the accounts. */
const REFRESH = { refetchInterval: 30_000, refetchOnWindowFocus: true };

export const usersQuery = queryOptions({
  queryKey: ['accounts', 'users'],
  queryFn: async () => (await result(api().GET('/users'))).users,
  ...REFRESH,
});

export const keysQuery = queryOptions({
  queryKey: ['accounts', 'keys'],
  queryFn: async () => (await result(api().GET('/apikey'))).keys,
  ...REFRESH,
});

export interface Outcome {
  text: string;
  /** Such as the nodes that have not received the change. */
  warnings: string[];
}

export interface DialogProps {
  onDone: (outcome: Outcome) => void;
  onClose: () => void;
}

/** Sends a change and reloads what it affects, which includes the user's own session. */
export async function change<T>(request: Promise<{ data?: T }>) {
  const answer = await result(request);
  void reload({ queryKey: ['accounts'] });
  void reload({ queryKey: sessionQuery.queryKey });
  return answer;
}
