import { useQueries } from '@tanstack/react-query';
import { api, result } from '../api/client';
import { queryClient } from '../api/queries';
import type { Schema } from '../api/types';
import { useEvents } from '../live/hooks';
import type { ModuleConfig, NodeModules } from './installed';

async function readModules(node: string): Promise<ModuleConfig[]> {
  const { modules } = await result(api(node).GET('/modules'));
  return Promise.all(
    modules.map((module) =>
      result(api(node).GET('/modules/{module}/config', { params: { path: { module } } })).then(
        (info) => ({ module, info }),
        (error: Error) => ({ module, error: error.message }),
      ),
    ),
  );
}

/** Reads the modules of a node again; without a node, everything that the page shows. */
export function refreshModules(node?: string): Promise<void> {
  const queryKey = node === undefined ? ['modules-page'] : ['modules-page', 'node', node];
  return queryClient.invalidateQueries({ queryKey });
}

/** The modules of each node. Each is asked on its own, so a dead node delays no other. */
export function useInstalled(status: Schema<'ClusterStatus'>): NodeModules[] {
  const nodes = status.node ? status.nodes : [{ node: '', heard: true }];
  useEvents(({ type, state, node }) => {
    if (type === 'SYNCED' || type === 'GAP') void refreshModules();
    if (type === 'JOB' && state !== 'RUNNING') void refreshModules(node);
  });
  const queries = useQueries({
    queries: nodes.map(({ node, heard }) => ({
      queryKey: ['modules-page', 'node', node],
      queryFn: () => readModules(node === status.node ? '' : node),
      enabled: heard,
      gcTime: 0,
      // A file that is edited on the node causes no event.
      refetchOnWindowFocus: true,
    })),
  });
  return nodes.map(({ node, heard }, index) => ({
    node,
    isReachable: heard,
    modules: heard ? queries[index]?.data : undefined,
    error: heard ? queries[index]?.error?.message : undefined,
  }));
}
