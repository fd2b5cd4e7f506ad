import type { Page } from '@playwright/test';
import { expect, openConsole, openLab, review, test, TRANSITION } from './support';
import { addMirror } from './support/modules';
import { shows, verdictIs } from './support/monitoring';

const lab = openLab('mirror', 3);
const { node1, node2, node3 } = lab;
const SLOW = { timeout: TRANSITION };
const ADDED = ['billing', 'dns', 'git', 'ldap', 'mail', 'postgresql', 'shop', 'wiki', 'zabbix'];
const MODULES = ['notes', ...ADDED];

const problems = (page: Page) => page.getByRole('region', { name: 'Problems' });

test.use({ viewport: { width: 1400, height: 900 } });

/** The verdict and all modules are on the first screen. Saves that as target/screenshots/NAME.png. */
async function fitsFirstScreen(page: Page, name: string) {
  await page.screenshot({ path: `target/screenshots/${name}.png`, animations: 'disabled' });
  await expect(page.locator('.sk-verdict')).toBeInViewport({ ratio: 1 });
  for (const module of MODULES) {
    await expect(page.getByRole('article', { name: module })).toBeInViewport({ ratio: 1 });
  }
  await review(page, name);
}

test('ten modules and a dead node fit on one screen, in the console and in status', async ({
  page,
}) => {
  // The disk has no room for ten images, so the stores share a btrfs volume.
  await node3.sh(`store=$SAFEVAR-replicas; mkdir -p $store && truncate -s 3G $store.img &&
    mkfs.btrfs -q $store.img && mount -o loop $store.img $store`);
  for (const module of ADDED) await addMirror(lab, module);
  for (const module of MODULES) {
    await node2.becomes('SECOND Ready', module);
    await node1.safekit('replica', 'add', 'node3', '-m', module);
  }
  await openConsole(page, node2);
  await verdictIs(page, 'All is well.');

  await node1.powerOff();
  for (const module of MODULES) await shows(page, node2, 'ALONE Ready', module);
  await verdictIs(page, '1 problem needs attention.');
  const failover = /Failover from node1 to node2.*: all 10 modules/;
  await expect(page.locator('.sk-verdict')).toContainText(failover, SLOW);
  await expect(page.getByRole('region', { name: 'Recent incidents' })).toContainText(failover);
  await expect(problems(page).getByText(/^Consequence/)).toHaveText([/for all 10 modules/]);
  await fitsFirstScreen(page, 'incident-dead-node');
  await problems(page).getByRole('button', { name: 'Steps for each module' }).first().click();
  await expect(problems(page).getByRole('link', { name: 'Show the resources' })).toHaveCount(10);

  const { out } = await node2.trySafekit('status');
  expect(out.trimEnd().split('\n').length, out).toBeLessThanOrEqual(30);
  const loop = /for m in .*done/.exec(out)?.[0] ?? 'false';
  expect(await node2.sh(`PATH=$SAFE:$PATH; ${loop}`)).toMatch(/billing.*zabbix/s);
});

test('the replica offers the promotion first when both nodes are dead', async ({ page }) => {
  await node2.powerOff();
  await openConsole(page, node3);
  await expect(problems(page).getByRole('listitem').first()).toContainText(
    /All 10 modules: the replica on node3.*REPLICA_WITHOUT_PAIR/,
    SLOW,
  );
  await expect(problems(page).getByText('REPLICA_WITHOUT_PAIR')).toHaveCount(1);
  await expect(page.getByRole('link', { name: 'Promote on node3' })).toHaveCount(10);
  await fitsFirstScreen(page, 'incident-dead-pair');

  const { out } = await node3.trySafekit('status');
  expect(out.match(/safekit (replica promote|status$)/gm), out).toEqual([
    'safekit replica promote',
    'safekit status',
    'safekit status',
  ]);
});
