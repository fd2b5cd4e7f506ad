import { QueryClient, queryOptions } from '@tanstack/react-query';
import { api, result } from './client';

/** Queries are refreshed by events (see useLiveQuery), and a failure is shown at once. */
export const queryClient = new QueryClient({
  defaultOptions: {
    queries: { retry: false, networkMode: 'always', refetchOnWindowFocus: false },
    mutations: { networkMode: 'always' },
  },
});

export const statusQuery = queryOptions({
  queryKey: ['status'],
  queryFn: () => result(api().GET('/status')),
});

export const sessionQuery = queryOptions({
  queryKey: ['session'],
  queryFn: () => result(api().GET('/me')),
  staleTime: Infinity,
});

export const layoutQuery = queryOptions({
  queryKey: ['layout'],
  queryFn: () => result(api().GET('/layout')),
});
