import { api, result } from '../api/client';
import { useLiveQuery } from '../live/hooks';
import type { ModuleNode } from './nodes';

/** The applied configuration as a node has it, which may differ from that of the others. */
export function useLayout(node: ModuleNode) {
  return useLiveQuery(
    {
      queryKey: ['layout of', node.name],
      queryFn: () => result(api(node.name).GET('/layout')),
      enabled: !node.isDown,
    },
    (event) => event.type === 'JOB',
  );
}
