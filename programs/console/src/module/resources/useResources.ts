import { useQuery } from '@tanstack/react-query';
import { api, result } from '../../api/client';
import type { Schema } from '../../api/types';
import { useInstance, useLive } from '../../live/hooks';
import { useTab } from '../tab';

export type Resource = Schema<'StateReportResource'>;

const POLL_MS = 5_000;

/**
 * The resources of the selected node, from the event stream, which also keeps those of a node that
 * is down. A node that has sent none is asked.
 */
export function useResources() {
  const { module, node } = useTab();
  const instance = useInstance(node.name, module);
  const isLoaded = useLive((live) => live.loaded);
  const streamed = Object.entries(instance?.resources ?? {}).map(([name, each]) => ({
    name,
    ...each,
  }));
  const params = { path: { module } };
  const asked = useQuery({
    queryKey: ['resources', module, node.name],
    queryFn: () => result(api(node.name).GET('/modules/{module}/resources', { params })),
    select: (report): Resource[] => report.resources ?? [],
    enabled: isLoaded && streamed.length === 0 && !node.isDown,
    refetchInterval: POLL_MS,
  });
  if (!instance || streamed.length === 0) return asked;
  const data: Resource[] = [
    { name: 'state.local', value: instance.state, time: instance.since },
    ...streamed.sort(
      (one, other) =>
        Number(other.name === 'state.remote') - Number(one.name === 'state.remote') ||
        one.name.localeCompare(other.name),
    ),
  ];
  return { data, error: null, refetch: asked.refetch };
}
