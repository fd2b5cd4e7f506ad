/** No action reports success if the application does not start. StartOutcomeTest has the commands. */
import type { Page } from '@playwright/test';
import { expect, type LabNode, openConsole, openLab, review, test, TRANSITION } from './support';
import { setUp } from './support/modules';
import { choose, tile } from './support/monitoring';
import { installServices } from './support/services';

const lab = openLab('mirror', 3);
const { node1, node2, node3 } = lab;
const SLOW = { timeout: TRANSITION };
const REPLICA = '/monitoring/modules/notes/replica';

const press = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).click(SLOW);

interface Row {
  name: string;
  /** Whether the pair is stopped beforehand. */
  isStopped?: boolean;
  /** Opens the dialog. Returns its button, and the node that runs the job. */
  open: (page: Page) => Promise<[string, LabNode]>;
}

async function fromMenu(page: Page, node: LabNode, action: string): Promise<[string, LabNode]> {
  await openConsole(page, node1);
  await choose(tile(page, node), action);
  return [action, node];
}

const ROWS: Row[] = [
  { name: 'restart', open: (page) => fromMenu(page, node1, 'Restart on node1') },
  { name: 'switchover', open: (page) => fromMenu(page, node2, 'Make node2 the primary') },
  { name: 'start', isStopped: true, open: (page) => fromMenu(page, node1, 'Start on node1') },
  {
    name: 'start on all nodes',
    isStopped: true,
    async open(page) {
      await openConsole(page, node1);
      await choose(page.getByRole('article', { name: 'notes' }), 'Start notes on all nodes');
      return ['Start notes on all nodes', node1];
    },
  },
  {
    name: 'restore',
    async open(page) {
      await openConsole(page, node1, REPLICA);
      await page.locator('.sk-replica-timeline').click();
      await press(page, 'Restore the application');
      await page.getByLabel('to confirm').fill('notes');
      return ['Restore notes', node1];
    },
  },
  {
    name: 'New module',
    isStopped: true,
    async open(page) {
      for (const node of [node1, node2]) {
        await installServices(node);
        await node.write('/usr/local/sbin/service2', '#!/bin/sh\nexit 1\n');
        await node.sh(`mkdir ${lab.replicated}-new`);
      }
      await openConsole(page, node1, '/configuration/modules');
      const dialog = await setUp(page, 'Any systemd service');
      await dialog.getByLabel('The other node').selectOption('node2');
      await dialog.getByLabel('Virtual IP address').fill(lab.virtualIp(2));
      await dialog.getByLabel('Another service').fill('service2');
      await dialog.getByLabel('Another directory').fill(`${lab.replicated}-new`);
      await dialog.getByLabel('Another directory').blur();
      await press(page, 'Show the plan');
      await press(page, 'Create the module');
      await press(page, 'Start mirror for the first time');
      await dialog.getByRole('radio', { name: 'node1' }).check();
      return ['Start with node1 as primary', node1];
    },
  },
  {
    name: 'promotion',
    isStopped: true,
    async open(page) {
      await openConsole(page, node1, REPLICA);
      await press(page, 'Promote the replica');
      await page.getByLabel('to confirm').fill('notes');
      return ['Run notes on node3', node3];
    },
  },
];

/** Leaves node1 primary, with an application that works. */
async function repair() {
  if ((await node1.trySh('test -e /run/broken')).exit !== 0) return;
  await node1.safekit('module', 'stop', '-m', 'notes');
  for (const node of lab.nodes) await node.sh('rm /run/broken');
  await node1.safekit('module', 'start', '-m', 'notes');
  if ((await node1.state()).startsWith('SECOND')) await node1.safekit('swap', '-m', 'notes');
  await node1.becomes('PRIM Ready');
  await node2.becomes('SECOND Ready');
}

test.beforeAll(async () => {
  test.setTimeout(TRANSITION);
  // As in the templates, the module stays Ready after a failed start.
  await node1.sh(`cd $SAFE/modules/notes &&
    sed -i 's/<service /&recovery="escalate" /' conf/userconfig.xml &&
    sed -i '1a [ ! -e /run/broken ] || exit 1' bin/start_prim`);
  await node1.safekit('-H', 'node1,node2', '-E', 'notes');
  await node1.safekit('replica', 'add', 'node3', '-m', 'notes', '--size', '1');
});

for (const { name, isStopped, open } of ROWS) {
  test(`${name} fails with the cause that the command line gives`, async ({ page }) => {
    await repair();
    if (isStopped) {
      await node2.safekit('stop', '-m', 'notes');
      await node2.safekit('waitstop', '-m', 'notes');
      await node1.safekit('module', 'stop', '-m', 'notes');
    }
    for (const node of lab.nodes) await node.sh('touch /run/broken');
    const [button, node] = await open(page);
    const started = page.waitForResponse((response) => response.status() === 202);
    await page.getByRole('dialog').getByRole('button', { name: button, exact: true }).click();
    const { job } = (await (await started).json()) as { job: { id: number } };

    const { exit, out } = await node.trySafekit('job', 'wait', String(job.id));
    expect(exit, out).toBe(1);
    const [cause = 'a cause'] = /the script start_prim failed on node\d.*/.exec(out) ?? [];
    expect(out).toContain(cause);
    const toast = page.locator('.sk-toasts .pf-v6-c-alert');
    await expect(toast).toHaveClass(/pf-m-danger/);
    await expect(toast).toContainText(cause, { ignoreCase: true, useInnerText: true });
    await review(page, `failed-${name.replaceAll(' ', '-')}`);
  });
}
