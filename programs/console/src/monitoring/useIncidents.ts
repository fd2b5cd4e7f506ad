import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { queryClient } from '../api/queries';
import { CHECKER, type ModuleView, type NodeView } from '../live/moduleView';
import { readLog } from '../module/log/queries';
import { useDebounced } from '../ui/useDebounced';
import { DAYS, type Occurrence, occurrencesIn } from './incidents';

const LINES = 200;
const QUIET_MS = 1_500;

/** A module's log on one node. It is read again when its version changes. */
interface Source {
  module: string;
  node: string;
  peer: string;
  version: string;
}

function versionOf({ state, since, resources }: NodeView): string {
  const checkers = Object.entries(resources).filter(([name]) => CHECKER.test(name));
  return [state, since, ...checkers].join();
}

function sourcesOf({ module, mode, nodes }: ModuleView): Source[] {
  return nodes
    .filter(({ isReachable }) => isReachable)
    .map((each) => ({
      module,
      node: each.node,
      peer: (mode === 'mirror' && nodes.find((other) => other !== each)?.node) || '',
      version: versionOf(each),
    }));
}

function read({ version, ...place }: Source): Promise<Occurrence[]> {
  return queryClient.fetchQuery({
    queryKey: ['occurrences', place, version],
    queryFn: async () => {
      const from = new Date(Date.now() - DAYS * 86_400_000).toISOString();
      const page = await readLog(place.module, place.node, { level: 'CE', from, limit: LINES });
      return occurrencesIn(page.lines, place);
    },
    staleTime: 600_000,
    gcTime: 600_000,
  });
}

/**
 * What has recently happened to these modules, from the reachable nodes' logs. The timeline would
 * wait for a dead node once for each module. The logs are read one at a time and after the states
 * have settled, because the nodes are busiest during an incident.
 */
export function useIncidents(modules: ModuleView[]) {
  const sources = useDebounced(JSON.stringify(modules.flatMap(sourcesOf)), QUIET_MS);
  return useQuery({
    queryKey: ['incidents', sources],
    queryFn: async ({ signal }) => {
      const found: Occurrence[] = [];
      let hasGaps = false;
      for (const source of JSON.parse(sources) as Source[]) {
        signal.throwIfAborted();
        try {
          found.push(...(await read(source)));
        } catch {
          hasGaps = true;
        }
      }
      return { found, hasGaps };
    },
    placeholderData: keepPreviousData,
    refetchInterval: 60_000,
    gcTime: 0,
  }).data;
}
