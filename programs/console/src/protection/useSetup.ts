import { useQuery } from '@tanstack/react-query';
import type { Action } from '../actions/action';
import { layoutQuery } from '../api/queries';
import { isPromoted, type ModuleView } from '../live/moduleView';
import { wizardPath } from '../modules/installed';

/** Where a module is configured, and how its arbiter can be added or removed. */
export function useSetup({ module, layout, replica, replicaOf }: ModuleView) {
  const { data: here } = useQuery({ ...layoutQuery, staleTime: Infinity });
  const isHere = here?.modules.some((each) => each.module === module);
  const isUnprotected =
    !replicaOf &&
    !isPromoted({ replica }) &&
    layout?.mode === 'mirror' &&
    layout.nodes.length === 2 &&
    !layout.arbiter &&
    !layout.fencing;
  const candidates =
    here?.nodes.filter((node) => isUnprotected && !layout.nodes.includes(node)) ?? [];
  const arbiterActions: Action[] = layout?.arbiter
    ? [{ kind: 'removeArbiter', module, node: '' }]
    : candidates.map((arbiter) => ({ kind: 'addArbiter', module, node: '', values: { arbiter } }));
  // The wizard edits the files of the connected node. The Modules page explains that.
  const wizard = isHere ? wizardPath(module) : '/configuration/modules';
  return { wizard, isUnprotected, arbiterActions };
}
