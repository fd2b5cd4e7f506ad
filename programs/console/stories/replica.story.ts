import type { Page } from '@playwright/test';
import { readFile } from 'node:fs/promises';
import { expect, openConsole, openLab, review, test, TRANSITION } from './support';
import { addMirror } from './support/modules';
import { choose } from './support/monitoring';

const lab = openLab('mirror', 3);
const { node1, node2, node3 } = lab;
const SLOW = { timeout: TRANSITION };
const TAB = '/monitoring/modules/notes/replica';

const card = (page: Page) => page.getByRole('article', { name: 'notes', exact: true });
const incidents = (page: Page) => page.getByRole('region', { name: 'Recent incidents' });
const press = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).click(SLOW);
const shows = (page: Page, text: string) =>
  expect(page.getByRole('main')).toContainText(text, SLOW);

test('a new replica appears in the picture and in the metrics', async ({ page }) => {
  await node1.sh(`printf good >${lab.replicated}/file`);
  await openConsole(page, node1, TAB);
  await press(page, 'Add a replica');
  await page.getByLabel('Virtual IP address').fill(lab.virtualIp(1));
  await page.getByLabel('Size').fill('1');
  await review(page, 'replica-form');
  await press(page, 'Save');
  await press(page, 'Change the settings');
  await page.getByLabel('Bandwidth').fill('50');
  await press(page, 'Save');
  await shows(page, 'At most 50 Mbit/s');
  await shows(page, lab.virtualIp(1));

  await page.goto(node1.url('/monitoring'));
  await expect(card(page).getByRole('group', { name: 'node3' })).toContainText('sec ago', SLOW);
  await review(page, 'replica-picture');
  await expect.poll(() => node1.safekit('metrics'), SLOW).toMatch(/replica_streaming.* 1/);
  await expect.poll(() => node3.safekit('metrics'), SLOW).toContain('replica_store_free_bytes');
});

/** Downloads a snapshot of notes, and returns its name and the nodes that have a dump in it. */
async function snapshot(page: Page) {
  await choose(card(page), 'Download the snapshot');
  const download = page.waitForEvent('download', SLOW);
  await press(page, 'Download the snapshot');
  const zip = await readFile(await (await download).path(), 'latin1');
  const dumps = zip.match(/(?<=snapshot_)node\d(?=_notes\/notes\/dump_\w+\/heartplug)/g);
  return { name: (await download).suggestedFilename(), nodes: [...new Set(dumps)] };
}

test('the console of the replica gets no snapshot of the pair', async ({ page }) => {
  await openConsole(page, node3);
  expect(await snapshot(page)).toEqual({ name: 'snapshot_notes_partial.zip', nodes: ['node3'] });
});

test('a recovery point takes the application back', async ({ page }) => {
  await openConsole(page, node1, TAB);
  await page.locator('.sk-replica-timeline').click();
  await node1.sh(`printf bad >${lab.replicated}/file`);
  await review(page, 'replica-tab');
  await press(page, 'Restore the application');
  await expect(page.getByRole('dialog')).toContainText('current data of this node is kept', SLOW);
  await page.getByLabel('to confirm').fill('notes');
  await press(page, 'Restore notes');
  await shows(page, 'The previous data is in');
  await page.getByRole('link', { name: 'Overview' }).click();
  await page.goto(node1.url(TAB));
  await shows(page, 'The previous data is in');
  await review(page, 'replica-outcome');
  await node2.becomes('SECOND Ready');
  expect(await node2.sh(`cat ${lab.replicated}/file`)).toBe('good');
  await shows(page, 'Streaming');
});

test('a planned move goes there and back, and offers no start of the pair', async ({ page }) => {
  await openConsole(page, node1, TAB);
  await press(page, 'Promote the replica');
  await expect(page.getByRole('dialog')).toContainText('loses nothing', SLOW);
  const request = page.waitForRequest('**/replica/promote');
  await press(page, 'Run notes on node3');
  expect((await request).postDataJSON()).toEqual({ yes: true, planned: true });
  await shows(page, 'Direct its clients to');

  await page.goto(node1.url('/monitoring'));
  await expect(card(page)).toContainText('has moved to its replica', SLOW);
  await expect(card(page).getByRole('button', { name: 'Start' })).toHaveCount(0);
  await review(page, 'replica-promoted');
  await card(page).getByRole('link', { name: 'Replica and recovery points' }).click();
  await press(page, 'Fail back to the pair');
  await press(page, 'Move notes back');
  await shows(page, 'is resyncing');
  await shows(page, 'Streaming');
});

test('a replica is removed, and its recovery points stay', async ({ page }) => {
  await openConsole(page, node1, TAB);
  await press(page, 'Remove the replica');
  await page.getByRole('dialog').getByRole('button', { name: 'Remove the replica' }).click();
  await shows(page, 'This module has no replica');
  expect(await node3.sh('ls $SAFEVAR-replicas')).toContain('notes.btrfs');
});

test('the console of the replica promotes it when both nodes are lost', async ({ page }) => {
  await addMirror(lab, 'wiki');
  await node2.becomes('SECOND Ready', 'wiki');
  await node1.safekit('replica', 'add', 'node3', '-m', 'notes');
  await node1.safekit('replica', 'add', 'node3', '-m', 'wiki', '--size', '1');
  await Promise.all([node1.powerOff(), node2.powerOff(), node3.powerOff()]);
  await node3.powerOn();
  await openConsole(page, node3, '/monitoring');
  await shows(page, 'REPLICA_WITHOUT_PAIR');
  await review(page, 'replica-disaster');
  await expect(incidents(page)).toContainText('lost contact with the primary site: notes, wiki');
  expect(await snapshot(page)).toEqual({ name: 'snapshot_notes_partial.zip', nodes: ['node3'] });
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText(/partial.*node1.*node2/s);
  await review(page, 'debug-partial');

  await page.goto(node3.url(TAB));
  await press(page, 'Promote the replica');
  await expect(page.getByRole('dialog')).toContainText('Later changes will be missing', SLOW);
  await expect(page.getByRole('button', { name: 'Run notes on node3' })).toBeDisabled();
  await review(page, 'replica-promote');
  await page.getByLabel('to confirm').fill('notes');
  await press(page, 'Run notes on node3');
  await shows(page, 'Direct its clients to');
  expect(await node3.sh(`cat ${lab.replicated}/file`)).toBe('good');

  await page.goto(page.url().replace('/en/', '/fr/'));
  await shows(page, 'Revenir sur la paire');
  await review(page, 'replica-french');
});

test('all modules move with one button, and the first screen says where they are', async ({
  page,
}) => {
  const verdict = page.getByRole('region', { name: 'Status of the cluster' });
  const toast = page.locator('.sk-toasts');
  await openConsole(page, node3, TAB.replace('notes', 'wiki'));
  await press(page, 'Promote all modules');
  await page.getByLabel('to confirm').fill('node3');
  await review(page, 'replica-promote-all');
  await press(page, 'Run all modules on node3');
  await page.getByRole('navigation').getByRole('link', { name: 'Monitoring' }).first().click();
  await expect(toast).toContainText('Done.', SLOW);
  await expect(verdict).toContainText(/Promotion of the replica on node3 at .*: notes, wiki/);
  await expect(verdict).toContainText(`Clients must use ${node3.address()}`);
  const first = page.getByRole('region', { name: 'Problems' }).getByRole('listitem').first();
  await expect(first).toContainText('REPLICA_PROMOTED');
  await expect(first).toBeInViewport();
  await expect(incidents(page)).toContainText(/node3 was promoted: (notes, )?wiki/);
  await review(page, 'replica-after-disaster');

  await Promise.all([node1.powerOn(), node2.powerOn()]);
  await expect(verdict).toContainText('3 of 3 nodes are reachable', SLOW);
  await press(page, 'Fail back all modules');
  await expect(page.getByRole('dialog')).toContainText('restricted', SLOW);
  await openConsole(page, node1, '/monitoring');
  await press(page, 'Fail back all modules');
  await press(page, 'Move all modules back');
  await expect(toast).toContainText('Done.', SLOW);
  await expect(verdict).not.toContainText('Clients must use');
  await expect(incidents(page)).toContainText('the replica on node3 was promoted');
  await page.goto(node1.url(TAB));
  await expect(page.getByRole('region', { name: 'Failback of all modules' })).toContainText(
    'Done.',
  );
});
