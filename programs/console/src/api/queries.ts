import { QueryClient, type QueryFilters, queryOptions } from '@tanstack/react-query';
import { languageQuery } from '../locales/query';
import { api, result } from './client';

/** Queries are refreshed by events (see useLiveQuery), and a failure is shown at once. */
export const queryClient = new QueryClient({
  defaultOptions: {
    queries: { retry: false, networkMode: 'always', refetchOnWindowFocus: false },
    mutations: { networkMode: 'always' },
  },
});

/**
 * Repeats queries after a change. Invalidation alone does not repeat a query whose first request is
 * still under way, although that answer may be older than the change.
 */
export async function reload(filters: QueryFilters): Promise<void> {
  const loading = queryClient
    .getQueryCache()
    .findAll({ ...filters, fetchStatus: 'fetching' })
    .filter(({ state }) => state.data === undefined);
  await Promise.all([
    queryClient.invalidateQueries(filters),
    ...loading.map(async ({ queryKey, promise }) => {
      await Promise.allSettled([promise]);
      await queryClient.invalidateQueries({ queryKey, exact: true });
    }),
  ]);
}

export const statusQuery = queryOptions({
  queryKey: ['status'],
  queryFn: () => result(api().GET('/status', { params: { query: languageQuery() } })),
});

export const sessionQuery = queryOptions({
  queryKey: ['session'],
  queryFn: async () => {
    const request = api().GET('/me');
    const session = await result(request);
    // The clocks of the node and the browser may differ.
    const date = (await request).response.headers.get('Date');
    const offset = date ? Date.now() - Date.parse(date) : 0;
    const deadline = session.expires ? Date.parse(session.expires) + offset : undefined;
    return { ...session, deadline };
  },
  staleTime: Infinity,
});

export const layoutQuery = queryOptions({
  queryKey: ['layout'],
  queryFn: () => result(api().GET('/layout')),
});
