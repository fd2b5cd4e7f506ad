import {
  hasFailover,
  isActive,
  isChanging,
  isIn,
  isPromoted,
  type ModuleView,
  needsFirstStart,
  nodeNames,
  type NodeView,
} from '../live/moduleView';
import type texts from '../locales/en/monitoring.json';

export type Tone = 'success' | 'warning' | 'danger' | 'info' | 'neutral' | 'unknown';

/** Who runs the application and who can take over, as the key of a sentence and its nodes. */
export interface Summary {
  key: keyof typeof texts.summary;
  tone: Tone;
  active: string[];
  others: string[];
}

export function summaryOf(view: ModuleView): Summary {
  const active = view.nodes.filter(isActive);
  const others = view.nodes.filter((each) => !isActive(each));
  const [key, tone] =
    active.length === 0
      ? withoutActiveNode(view)
      : view.mode === 'mirror'
        ? ofMirror(view, active, others)
        : ofFarm(view, active, others);
  return { key, tone, active: nodeNames(active), others: nodeNames(others) };
}

type Choice = [Summary['key'], Tone];

function withoutActiveNode(view: ModuleView): Choice {
  if (isPromoted(view)) return ['promoted', 'neutral'];
  if (view.nodes.length === 0) return ['unknown', 'danger'];
  if (view.nodes.some(isChanging)) return ['changing', 'info'];
  if (view.nodes.some((each) => !each.isReachable)) {
    const wasStopped = view.nodes.every(
      (each) => !each.isReachable && each.state.startsWith('STOP'),
    );
    return wasStopped ? ['stoppedWhenLost', 'unknown'] : ['unknown', 'danger'];
  }
  if (needsFirstStart(view)) return ['neverStarted', 'neutral'];
  if (view.level === 'down') return ['down', 'danger'];
  if (!view.nodes.every((each) => isIn(each, 'STOP'))) {
    return view.level === 'well' ? ['changing', 'info'] : ['down', 'danger'];
  }
  return [view.nodes.length > 1 ? 'stopped' : 'stoppedAlone', 'neutral'];
}

/** A node can keep its role while its application is down, as during maintenance. */
function isFailing(view: ModuleView, node: NodeView): boolean {
  return !isChanging(node) && view.report?.serving.includes(node.node) === false;
}

function ofMirror(view: ModuleView, active: NodeView[], others: NodeView[]): Choice {
  const [primary] = active;
  const [peer] = others;
  if (!primary || active.length > 1) return ['splitBrain', 'danger'];
  if (isChanging(primary)) return ['changingOn', 'info'];
  if (view.isUnderRepair) return ['repair', 'danger'];
  if (isFailing(view, primary)) return ['failing', 'danger'];
  if (view.hasFailedStart) return ['failedStart', 'warning'];
  if (!peer) return ['single', 'warning'];
  if (!peer.isReachable) return ['peerUnreachable', 'warning'];
  if (isIn(peer, 'SECOND Transient') && isIn(primary, 'ALONE')) return ['resyncing', 'info'];
  if (!isIn(peer, 'SECOND Ready') || !isIn(primary, 'PRIM')) return ['noStandby', 'warning'];
  if (view.report?.safe === false) return ['unsafe', 'warning'];
  if (!hasFailover(peer)) return ['noFailover', 'warning'];
  const hasLostNetwork = view.layout?.heartbeats.some(({ resource }) =>
    view.nodes.some((each) => each.resources[resource] === 'down'),
  );
  if (hasLostNetwork) return ['heartbeatDown', 'warning'];
  if (view.level === 'well') return ['protected', 'success'];
  // A problem can be a failed health check, which the report of the data does not reflect.
  return [view.hasOnlyInnerProblems ? 'withInnerProblem' : 'withProblem', 'warning'];
}

function ofFarm(view: ModuleView, active: NodeView[], others: NodeView[]): Choice {
  if (active.every(isChanging)) return ['changingOn', 'info'];
  if (active.every((each) => isFailing(view, each))) return ['failing', 'danger'];
  if (active.some((each) => isFailing(view, each))) return ['partlyFailing', 'warning'];
  if (view.hasFailedStart) return ['failedStart', 'warning'];
  if (others.length > 0) return ['partly', 'warning'];
  return [view.mode === 'farm' && active.length > 1 ? 'shared' : 'running', 'success'];
}
