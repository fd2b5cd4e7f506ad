import { api, result } from '../api/client';
import { ApiError } from '../api/errors';
import { diagnosticsOf, type Job, runJob } from '../api/jobs';
import { queryClient, reload, statusQuery } from '../api/queries';
import { type ModuleView, nodeNames } from '../live/moduleView';
import { type Action, expectedStates, stopsFirst, SWITCHES } from './action';
import { announce, dismiss } from './announcements';
import { openAction } from './useAction';

const accept: 'data-loss'[] = ['data-loss'];

/** The argument of `api` for a node: the connected node is addressed directly. */
export function via(node: string): string | undefined {
  return node && node !== queryClient.getQueryData(statusQuery.queryKey)?.node ? node : undefined;
}

/**
 * Runs an action unless the states differ from those in `seen`. Returns when the action is under
 * way, and throws if it is refused. A later outcome is announced under the title.
 */
export async function runAction(wanted: Action, seen: ModuleView | undefined, title: string) {
  const action = { ...wanted, node: receiverOf(wanted, seen) };
  const node = via(action.node);
  let expect = seen && expectedStates(seen);
  if (seen && stopsFirst(action, seen)) {
    await runJob(startJob({ ...action, kind: 'stop' }, expect), node);
    const nodes = seen.nodes.map((each) =>
      each.node === action.node ? { ...each, state: 'STOP' } : each,
    );
    expect = expectedStates({ ...seen, nodes });
  }
  const setting = SWITCHES.find((name) => action.kind.startsWith(name));
  if (setting) {
    await api(node).PUT(`/modules/{module}/settings/${setting}`, {
      params: { path: { module: action.module } },
      body: { value: action.kind.endsWith('On') ? 'on' : 'off', expect },
    });
    await reload(statusQuery);
    announce({ node: action.node, title });
    return;
  }
  await launch(startJob(action, expect), action.node, title);
}

/** Announces a job, and returns when it is under way. Throws if it is refused. */
export async function launch(request: Promise<{ data?: Job }>, receiver: string, title: string) {
  const node = via(receiver);
  let report = await result(request);
  const announcement = { node: receiver, id: report.job.id, title };
  announce(announcement);
  // A refusal comes before the first step, and belongs into the dialog.
  while (report.job.state === 'RUNNING' && report.steps.length === 0 && !report.progress) {
    const params = { path: { id: report.job.id }, query: { wait: 1 } };
    report = await result(api(node).GET('/actions/{id}', { params }));
  }
  const hasBegun = report.problem?.code === 'FAILED' && report.steps.some((step) => step.state);
  if (report.problem && !hasBegun && openAction.get()) {
    dismiss(announcement);
    throw new ApiError(report.problem, diagnosticsOf(report));
  }
}

/** These actions apply to all nodes, but only a node that has the module can run them. */
export function receiverOf({ kind, node }: Action, view?: ModuleView): string {
  if (
    !view ||
    node ||
    !/^maintenance|Arbiter$|Witness$|^setVip|^addDirectory|[uU]pdate$/.test(kind)
  )
    return node;
  const able = nodeNames(view.nodes.filter((each) => each.isReachable));
  return able.find((name) => via(name) === undefined) ?? able[0] ?? node;
}

function startJob(action: Action, expect: string | undefined): Promise<{ data?: Job }> {
  const { kind, module, values = {} } = action;
  const client = api(via(action.node));
  const params = { path: { module } };
  const plain = { params, body: { expect } };
  switch (kind) {
    case 'start':
    case 'stop':
    case 'restart':
    case 'forcestop':
    case 'swap':
    case 'second':
      return client.POST(`/modules/{module}/actions/${kind}`, plain);
    // The dialog has described the risk for the states in `expect`.
    case 'prim':
    case 'primforce':
      return client.POST(`/modules/{module}/actions/${kind}`, {
        params,
        body: { expect, accept },
      });
    case 'secondFull':
      return client.POST('/modules/{module}/actions/second', {
        params,
        body: { expect, accept, fullSync: true },
      });
    case 'startAll':
      return client.POST('/modules/{module}/actions/start-all', plain);
    case 'stopAll':
      return client.POST('/modules/{module}/actions/stop-all', plain);
    case 'repair':
      return client.POST('/modules/{module}/repair', plain);
    case 'maintenanceOn':
      return client.POST('/modules/{module}/maintenance/on', {
        params,
        body: { expect, duration: values.duration, reason: values.reason || undefined },
      });
    case 'maintenanceOff':
      return client.POST('/modules/{module}/maintenance/off', plain);
    case 'acknowledge':
      return client.POST('/modules/{module}/quarantine/acknowledge', {
        params,
        body: { expect, id: values.id },
      });
    case 'config':
      return client.POST('/modules/{module}/config/apply-local', plain);
    case 'export':
      return client.POST('/modules/{module}/config/apply', {
        params,
        body: { expect, nodes: values.nodes },
      });
    case 'exportCluster':
      return client.POST('/cluster/config/apply', { body: { nodes: values.nodes } });
    case 'renewCertificate':
      return client.POST('/certificate/renew', { body: {} });
    case 'addWitness':
      return client.PUT('/modules/{module}/witness', { params, body: { expect } });
    case 'removeWitness':
      return client.DELETE('/modules/{module}/witness', {
        params: { ...params, query: { expect } },
      });
    case 'addArbiter':
      return client.PUT('/modules/{module}/arbiter', {
        params,
        body: { expect, node: values.arbiter ?? '' },
      });
    case 'removeArbiter':
      return client.DELETE('/modules/{module}/arbiter', {
        params: { ...params, query: { expect } },
      });
    case 'drain':
    case 'resume':
      return client.POST(`/node/${kind}`);
    default:
      throw new Error(`The action ${kind} does not run as a job.`);
  }
}
