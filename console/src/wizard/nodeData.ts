import { queryOptions } from '@tanstack/react-query';
import { api, result } from '../api/client';
import { ApiError } from '../api/errors';
import type { NodeData } from './firstStart';

/** Counts the replicated files on each node of a mirror. */
export function nodeDataQuery(module: string) {
  return queryOptions({
    queryKey: ['wizard', module, 'data'],
    // An earlier count must not be the basis of the choice.
    gcTime: 0,
    queryFn: async () => {
      const layout = await result(api().GET('/layout'));
      const nodes = layout.modules.find((each) => each.module === module)?.nodes ?? [];
      return Promise.all((nodes.length > 0 ? nodes : layout.nodes).map((n) => dataOn(n, module)));
    },
  });
}

async function dataOn(node: string, module: string): Promise<NodeData> {
  const params = { path: { module } };
  try {
    return { node, data: await result(api(node).GET('/modules/{module}/data', { params })) };
  } catch (error) {
    if (!(error instanceof ApiError) || error.code === 'UNAUTHENTICATED') throw error;
    return { node, error: error.message };
  }
}
