import type { Schema } from '../api/types';
import { type LiveCluster, own } from '../live/cluster';

/** A node of a module. */
export interface ModuleNode {
  name: string;
  /** Such as "PRIM Ready": the last known state if the node is down, and empty if there is none. */
  state: string;
  /** When the node entered this state, or became unreachable. */
  since?: string;
  isDown: boolean;
  /** Why the node is unreachable. */
  reason: string;
}

/** The nodes that have a module, and the unreachable ones that might, in the cluster's order. */
export function nodesOf(
  module: string,
  status: Schema<'ClusterStatus'>,
  cluster: LiveCluster,
): ModuleNode[] {
  const reported = status.modules.find((each) => each.module === module);
  const names = new Set([...status.nodes.map(({ node }) => node), ...Object.keys(cluster)]);
  return [...names].flatMap((name) => {
    const live = own(cluster, name);
    const instance = own(live?.modules, module);
    const known = reported?.nodes.find(({ node }) => node === name);
    const listed = status.nodes.find(({ node }) => node === name);
    const isDown = live ? live.link === 'UNREACHABLE' : !listed?.heard;
    const mightHaveIt = isDown && reported?.known === false;
    if (!instance && !known && !mightHaveIt) return [];
    return {
      name,
      state: instance?.state || (known ? `${known.state} ${known.substate}`.trim() : ''),
      since: isDown ? live?.since : instance?.since,
      isDown,
      reason: live?.reason || listed?.silence || '',
    };
  });
}

export function runsApplication(node: ModuleNode): boolean {
  return !node.isDown && /^(PRIM|ALONE|UP)\b/.test(node.state);
}

/** The connected node, unless another one is more likely to answer. */
export function nodeToAsk(nodes: ModuleNode[], connected: string): ModuleNode | undefined {
  const reachable = nodes.filter(({ isDown }) => !isDown);
  return reachable.find(({ name }) => name === connected) ?? reachable[0] ?? nodes[0];
}

/** The node to show when the URL names none: preferably one that runs the application. */
export function defaultNode(nodes: ModuleNode[], connected: string): ModuleNode | undefined {
  return nodeToAsk(nodes.filter(runsApplication), connected) ?? nodeToAsk(nodes, connected);
}
