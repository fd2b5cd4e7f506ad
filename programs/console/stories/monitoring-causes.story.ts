import type { Page } from '@playwright/test';
import { expect, type LabNode, openConsole, openLab, review, test, TRANSITION } from './support';
import { newModule } from './support/modules';
import { choose, confirm, shows, tile, verdictIs, watchAlarms } from './support/monitoring';

const lab = openLab('mirror');
const { node1, node2 } = lab;
const SLOW = { timeout: TRANSITION };
const ENGLISH = /\b(the|is|was|has|by|it|not|stopped)\b/i;

const problemsOf = (page: Page) => page.getByRole('region', { name: /^(Problems|Problèmes)$/ });

async function openFrench(page: Page, node: LabNode): Promise<Page> {
  const french = await page.context().newPage();
  await french.goto(node.url('/monitoring', 'fr'));
  return french;
}

/** Configures a checker of a port on which nothing listens; without an action, removes it. */
async function setChecker(action?: string) {
  const checker = `<check><tcp ident="typo" when="prim" action="${action}"><to addr="127.0.0.1" port="1" interval="1s"/></tcp></check>`;
  await node1.sh(
    `sed -i 's|<check><tcp ident="typo".*</check>||; s|</service>|${action ? checker : ''}&|' $SAFE/modules/notes/conf/userconfig.xml`,
  );
  await node1.safekit('-H', 'node1,node2', '-E', 'notes', '--force');
}

test('an abandoned wizard and a switchover raise no alarm', async ({ page }) => {
  await openConsole(page, node1);
  await newModule(page, 'mirror', 'draft');
  await page.goto(node1.url('/monitoring'));
  await expect(page.locator('.sk-verdict')).toHaveAttribute('data-tone', /info|success/);
  await node1.safekit('module', 'uninstall', '-m', 'draft');
  const alarms = await watchAlarms(page);
  await node1.safekit('swap', '-m', 'notes');
  await shows(page, node2, 'PRIM Ready');
  await verdictIs(page, 'All is well.');
  expect(await alarms()).toEqual([]);
});

test('a failing checker is on the card, and is acknowledged for a while', async ({ page }) => {
  await setChecker('noaction');
  await openConsole(page, node2);
  await verdictIs(page, '1 problem needs attention.');
  await expect(tile(page, node2)).toContainText('tcp.typo fails');
  await page.getByRole('button', { name: 'Acknowledge', exact: true }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('button', { name: 'Acknowledge' })).toBeDisabled();
  await dialog.getByLabel('Duration').selectOption('4 hours');
  await dialog.getByLabel('Reason').fill('the port changes tonight');
  await confirm(page, 'Acknowledge');
  await verdictIs(page, 'All is well.');

  await openConsole(page, node1);
  await expect(problemsOf(page).getByRole('listitem')).toHaveText([
    /tcp.typo.*the port changes tonight/,
  ]);
  await review(page, 'acknowledged');
  await page.getByRole('button', { name: 'Withdraw the acknowledgement' }).click();
  await confirm(page, 'Withdraw the acknowledgement');
  await verdictIs(page, '1 problem needs attention.');
});

test('an outage names the checker that caused it', async ({ page }) => {
  await setChecker('restart');
  await node2.becomes('STOP NotReady');
  await node1.becomes('STOP NotReady');
  await openConsole(page, node1);
  await verdictIs(page, /no node is primary/);
  const outage = problemsOf(page).getByRole('listitem').first();
  await expect(outage).toContainText(/checker tcp.typo fails on node1.*3 of its 3.*Consequence/);
  await page.setViewportSize({ width: 1366, height: 850 });
  for (const part of [outage, tile(page, node1), tile(page, node2)]) {
    await expect(part.locator('.sk-action').first()).toBeInViewport({ ratio: 1 });
  }
  await expect(outage.getByRole('link', { name: 'Show the log of node1' })).toBeVisible();
  await page.goto(node1.url('/monitoring', 'fr'));
  await expect(outage).toContainText(/tcp.typo.*Conséquence/);
  await review(page, 'outage-french');
  await expect(problemsOf(page)).not.toContainText(ENGLISH);
});

test('the toast of a failed start quotes the script, until a start succeeds', async ({ page }) => {
  const guard = 'cat /run/database || { $SAFE/safekit stop -i start_prim; exit 1; }';
  await node1.sh(`sed -i '2i ${guard}' $SAFE/modules/notes/bin/start_prim`);
  await node2.sh('touch /run/database');
  await setChecker();
  await openConsole(page, node1);
  await choose(tile(page, node1), 'Start on node1');
  await confirm(page, 'Start on node1');
  const toast = page.locator('.sk-toasts').getByRole('listitem');
  await expect(toast.first()).toContainText(
    /start_prim failed on node1.*database: No such file/,
    SLOW,
  );
  await expect(toast.getByRole('link', { name: 'Show the log of node1' })).toBeVisible();
  await review(page, 'start-toast');
  await page.goto(node1.url('/monitoring', 'fr'));
  await expect(toast).toContainText('le script start_prim a échoué sur node1');
  await expect(problemsOf(page)).not.toContainText(ENGLISH);

  await node1.sh('touch /run/database');
  await node1.safekit('start', '-m', 'notes');
  await node1.becomes('ALONE Ready');
  await expect(toast).toBeHidden();
  await node2.safekit('start', '-m', 'notes');
  await node2.becomes('SECOND Ready');
});

test('a French problem keeps its English error message in the technical details', async ({
  page,
}) => {
  await node2.sh('echo nonsense >>$SAFE/web/conf/user.conf');
  await openConsole(page, node1);
  await page.goto(node1.url('/monitoring', 'fr'));
  await expect(problemsOf(page)).toContainText('voir les détails techniques', SLOW);
  await expect(problemsOf(page)).not.toContainText(ENGLISH);
  await page.getByRole('button', { name: 'Détails techniques (en anglais)' }).first().click();
  await expect(problemsOf(page).locator('samp')).toContainText('user.conf, line');
  await review(page, 'diagnostics-french');
  await node2.sh('sed -i /^nonsense/d $SAFE/web/conf/user.conf');
});

test('a failover is one problem, and remains in the notices and the timeline', async ({ page }) => {
  await openConsole(page, node2);
  await verdictIs(page, 'All is well.');
  const french = await openFrench(page, node2);
  await shows(french, node1, 'PRIM Ready');
  // The start script blocks while it reads this pipe, so that the failover lasts.
  await node2.sh('rm /run/database; mkfifo /run/database');
  const alarms = await watchAlarms(page);
  await node1.powerOff();
  await verdictIs(page, /failover from node1 to node2 is in progress/);
  await expect(problemsOf(page).getByRole('listitem')).toHaveCount(1);
  await expect(problemsOf(french)).toContainText('FAILOVER_RUNNING');
  await expect(problemsOf(french)).not.toContainText(ENGLISH);
  await review(french, 'failover-running-french');
  await node2.sh('echo >/run/database');

  await verdictIs(page, '1 problem needs attention.');
  await expect(problemsOf(page)).toContainText(
    /failover from node1 to node2 at.*stopped answering/,
  );
  await expect(problemsOf(french)).toContainText('FAILOVER_DONE');
  await expect(problemsOf(french)).not.toContainText(ENGLISH);
  await french.close();
  const seen = (await alarms()).join();
  expect(seen).toMatch(/failover in \d+ s/);
  expect(seen).not.toContain('SPLIT_BRAIN');
  await review(page, 'failover-done');

  await node1.powerOn();
  await page.goto(node2.url('/monitoring/modules/notes/timeline'));
  await expect(page.locator('.sk-timeline')).toContainText(
    /node2Primary, alone.*node1UnreachableNo heartbeat on node2.*node1Primary/,
    SLOW,
  );
  await review(page, 'failover-timeline');
});
