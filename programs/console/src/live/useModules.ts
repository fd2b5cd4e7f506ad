import { useQueries } from '@tanstack/react-query';
import { api, result } from '../api/client';
import { layoutQuery, reload } from '../api/queries';
import type { Schema } from '../api/types';
import { useLive, useRefresh, useStatus } from './hooks';
import { moduleNames, type ModuleView, moduleView } from './moduleView';

/** A node describes only its own modules, so some may have to come from other nodes. */
function useLayouts(status?: Schema<'ClusterStatus'>): Schema<'LayoutModule'>[] {
  const others = (status?.modules ?? [])
    .filter(({ nodes }) => nodes.every((each) => each.node !== status?.node))
    .map(({ nodes }) => nodes[0]?.node);
  const layouts = useQueries({
    queries: [...new Set([undefined, ...others])].map((node) => ({
      queryKey: node ? [...layoutQuery.queryKey, node] : layoutQuery.queryKey,
      queryFn: () => result(api(node).GET('/layout')),
      staleTime: Infinity,
    })),
  });
  return layouts.flatMap((each) => each.data?.modules ?? []);
}

/** Keeps the layouts current. A configuration has no event of its own, but it runs as a job. */
export function useLayoutUpdates() {
  useRefresh(
    () => reload({ queryKey: layoutQuery.queryKey }),
    ({ type, state }) => type === 'NODE' || type === 'REMOVED' || state === 'SUCCEEDED',
  );
}

/** The modules of all nodes, or only the named one. Undefined until the first values are there. */
export function useModules(only?: string): ModuleView[] | undefined {
  const { data: status } = useStatus();
  const live = useLive((state) => state);
  const layouts = useLayouts(status);
  if (!status || (!live.loaded && live.staleSince === undefined)) return undefined;
  return moduleNames(status, live)
    .filter((name) => only === undefined || name === only)
    .map((name) => {
      const layout = layouts.find((each) => each.module === name);
      return moduleView(name, status, live, layout);
    });
}

export function useModule(module: string): ModuleView | undefined {
  return useModules(module)?.[0];
}
