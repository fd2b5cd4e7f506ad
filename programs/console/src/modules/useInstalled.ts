import { useQueries } from '@tanstack/react-query';
import { useRef } from 'react';
import { api, result } from '../api/client';
import { reload } from '../api/queries';
import type { Schema } from '../api/types';
import { useEvents } from '../live/hooks';
import type { ModuleConfig, NodeModules } from './installed';

async function readModules(node: string): Promise<ModuleConfig[]> {
  const { modules } = await result(api(node).GET('/modules'));
  return Promise.all(
    modules.map((module) =>
      result(api(node).GET('/modules/{module}/config', { params: { path: { module } } })).then(
        (info) => ({ module, info }),
        (error: Error) => ({ module, error }),
      ),
    ),
  );
}

export function refreshModules(): Promise<void> {
  return reload({ queryKey: ['modules-page'] });
}

/** A job on one node, such as -E, can change all of them. A burst of events causes one refresh. */
function useRefresh() {
  const timer = useRef<number>(undefined);
  useEvents(({ type }) => {
    if (type === 'LOG' || type === 'RESOURCE') return;
    timer.current ??= window.setTimeout(() => {
      timer.current = undefined;
      void refreshModules();
    }, 500);
  });
}

/** The modules of each node. Each is asked on its own, so a dead node delays no other. */
export function useInstalled(status: Schema<'ClusterStatus'>): NodeModules[] {
  const nodes = status.node ? status.nodes : [{ node: '', heard: true }];
  useRefresh();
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
    error: heard ? (queries[index]?.error ?? undefined) : undefined,
  }));
}
