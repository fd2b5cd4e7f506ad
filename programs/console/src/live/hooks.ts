import { type QueryKey, useQuery, type UseQueryOptions } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useRef, useSyncExternalStore } from 'react';
import { reload, statusQuery } from '../api/queries';
import { type ClusterEvent, type Instance, own } from './cluster';
import { liveState, type LiveState, onEvent, onLiveState } from './stream';

/** Events come in bursts while modules change state, which is when the nodes are busiest. */
const REFRESH_PAUSE_MS = 300;

/** A part of the current values. `select` must return a stored object or a primitive value. */
export function useLive<T>(select: (state: LiveState) => T): T {
  return useSyncExternalStore(onLiveState, () => select(liveState()));
}

export function useInstance(node: string, module: string): Instance | undefined {
  return useLive(({ cluster }) => own(own(cluster, node)?.modules, module));
}

export function useEvents(listener: (event: ClusterEvent) => void) {
  const notify = useEffectEvent(listener);
  useEffect(() => onEvent((event) => notify(event)), []);
}

/** Runs `refresh` after the events that concern it, and after a reconnection. */
export function useRefresh(
  refresh: () => Promise<unknown>,
  concerns: (event: ClusterEvent) => boolean,
) {
  const progress = useRef<{ running: boolean; next?: typeof refresh }>({ running: false });
  useEvents(async (event) => {
    if (event.type !== 'SYNCED' && event.type !== 'GAP' && !concerns(event)) return;
    const current = progress.current;
    // A loop that is running must use the function of the latest rendering.
    current.next = refresh;
    if (current.running) return;
    current.running = true;
    while (current.next) {
      const next: typeof refresh = current.next;
      current.next = undefined;
      await next();
      await new Promise((resolve) => setTimeout(resolve, REFRESH_PAUSE_MS));
    }
    current.running = false;
  });
}

/** A query that is repeated after the events that concern it, and after a reconnection. */
export function useLiveQuery<T, Key extends QueryKey>(
  options: UseQueryOptions<T, Error, T, Key>,
  concerns: (event: ClusterEvent) => boolean,
) {
  const query = useQuery(options);
  useRefresh(() => reload({ queryKey: options.queryKey, exact: true }), concerns);
  return query;
}

/** The report of `safekit status`. Its `node` is the connected node, or empty without a cluster. */
export function useStatus() {
  return useQuery({ ...statusQuery, staleTime: Infinity });
}

/** Keeps useStatus current. Some problems, such as a full disk, have no event. */
export function useStatusUpdates() {
  useLiveQuery({ ...statusQuery, refetchInterval: 5_000 }, (event) =>
    ['STATE', 'NODE', 'JOB', 'REMOVED'].includes(event.type),
  );
}
