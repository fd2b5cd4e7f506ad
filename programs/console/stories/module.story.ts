import { readFile } from 'node:fs/promises';
import { expect, openConsole, openLab, review, test, TRANSITION } from './support';
import { openTab, reviewTabs } from './support/moduleTabs';
import { choose, confirm, tile } from './support/monitoring';

const lab = openLab('mirror');
const { node1, node2 } = lab;
const NOTES = '/monitoring/modules/notes';
const MARKUP = '<img src=x onerror=alert(1)> <b>bold</b>';

async function paired() {
  await node1.becomes('PRIM Ready');
  await node2.becomes('SECOND Ready');
}

test('the timeline explains a switchover and leads to the log', async ({ page }) => {
  await openConsole(page, node1, `${NOTES}/timeline`);
  await node1.safekit('swap', '-m', 'notes');
  await node2.becomes('PRIM Ready');
  await expect(page.locator('[data-node=node2][data-state="PRIM Ready"]')).toBeVisible();
  await node1.becomes('SECOND Ready');
  await page.getByRole('button', { name: 'node1 became Secondary (SECOND) at' }).first().click();
  const causes = page.getByRole('list', { name: 'What led to Secondary (SECOND) on node1' });
  await expect(causes).toContainText('swap');
  await review(page, 'module-timeline');

  await expect(page.getByRole('button', { name: 'node2 became Primary (PRIM) at' })).toBeVisible();
  await page.getByRole('link', { name: 'Log of node2 at' }).first().click();
  await expect(page.getByRole('region', { name: 'Selected line' })).toContainText('PRIM Ready');
  await expect(page.locator('tr[aria-current]')).toBeInViewport();
  await review(page, 'module-log-line');

  await node1.safekit('swap', '-m', 'notes');
  await paired();
});

test('the log follows, but does not move while it is read', async ({ page }) => {
  await openConsole(page, node1, NOTES);
  await expect(page).toHaveURL(/notes\/overview/);
  await expect(page.getByRole('article', { name: 'notes' })).toContainText('can take over');
  await expect(page.getByText('No incident was found')).toBeVisible();
  await review(page, 'module-overview');
  await openTab(page, 'Log');
  await expect(page).toHaveURL(/nodes\/node1\/logs$/);
  const log = page.getByRole('region', { name: 'Log of node1' });
  const rows = log.locator('tbody tr');
  await node1.safekit('printe', MARKUP, '-m', 'notes');
  await expect(log.getByText(MARKUP).first()).toBeVisible();
  await expect(log.locator('img, b')).toHaveCount(0);

  // Only the lines of this test, so that their number is known.
  const word = `burst-${Date.now()}`;
  const print = async (from: number, to: number) => {
    for (let n = from; n <= to; n++) await node1.safekit('printe', `${word} ${n}.`, '-m', 'notes');
  };
  await page.getByLabel('Search the messages').fill(word);
  await expect(log).toContainText('No line matches.');
  await print(1, 40);
  await expect(rows).toHaveCount(40);
  await log.evaluate((box) => box.scrollTo(0, 200));
  await expect(page.getByText('Paused while you read')).toBeVisible();
  const reading = log.getByText(`${word} 30.`);
  const place = await reading.boundingBox();
  await print(41, 57);
  const arrived = page.getByRole('button', { name: '17 new lines' });
  await expect(arrived).toBeVisible();
  expect(await reading.boundingBox()).toEqual(place);
  await review(page, 'module-log-held');
  await arrived.click();
  await expect(rows.first()).toContainText(`${word} 57.`);
  await expect(rows).toHaveCount(50);

  await page.getByRole('button', { name: 'Older' }).click();
  await expect(rows).toHaveCount(7);
  await page.reload();
  await expect(rows.first()).toContainText(`${word} 7.`);
  await page.getByRole('button', { name: 'Newer' }).click();
  await expect(rows.first()).toContainText(`${word} 57.`);

  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download' }).click();
  await page.getByRole('menuitem', { name: 'Matching lines as text' }).click();
  const text = await readFile(await (await saved).path(), 'utf8');
  expect(text.trim().split('\n')).toHaveLength(57);

  await page.getByLabel('Until').fill('2001-01-01T12:00');
  await expect(log).toContainText('No line matches.');
  await review(page, 'module-log-no-match');
  await page.getByLabel('Until').fill('');
  await page.getByLabel('Search the messages').fill('start_prim');
  await rows.filter({ hasText: 'userlog' }).first().click();
  await expect(page.getByRole('region', { name: 'Selected line' }).locator('pre')).toContainText(
    'start_prim',
  );
  await review(page, 'module-log');
  await page.getByRole('button', { name: 'Clear the filters' }).click();
  await expect(rows.first()).toContainText(`${word} 57.`);

  await page.goto(node1.url(`${NOTES}/nodes/node1/logs?from=never`));
  await expect(log.getByRole('alert')).toContainText('never');
  await review(page, 'module-log-refused');
  await page.goto(node1.url(`${NOTES}/nodes/node1/logs?level=CEUSIWD`, 'fr'));
  await expect(page.getByRole('button', { name: 'Plus anciennes' })).toBeVisible();
  await review(page, 'module-log-french');
});

test('resources, information, the health check and a simulation', async ({ page }) => {
  await openConsole(page, node1, `${NOTES}/nodes/node2`);
  await openTab(page, 'Resources');
  await expect(page.getByRole('row', { name: 'state.local' })).toContainText('SECOND');
  await page.getByRole('button', { name: 'state.local' }).click();
  await expect(page.getByRole('region', { name: 'History of state.local' })).toContainText(
    '(PRIM)',
  );
  await review(page, 'module-resources');
  await node2.safekit('set', '-r', 'custom.queue', '-v', 'up', '-m', 'notes');
  await page.getByLabel('Filter by name or value').fill('queue');
  await page.getByRole('button', { name: 'Show 1 resource of another view' }).click();
  await page.getByRole('button', { name: 'custom.queue' }).click();
  await node2.safekit('set', '-r', 'custom.queue', '-v', 'down', '-m', 'notes');
  const history = page.getByRole('region', { name: 'History of custom.queue' });
  await expect(history.getByRole('listitem').first()).toContainText('down');
  await page.goto(node1.url(`${NOTES}/nodes/node2/resources?view=all`, 'fr'));
  await expect(page.getByRole('row', { name: 'custom.queue' })).toContainText('personnalisé');
  await review(page, 'module-resources-french');
  await page.goto(node1.url(`${NOTES}/nodes/node2`));

  await openTab(page, 'Information');
  await expect(page.getByText(node2.address(), { exact: true })).toBeVisible();
  await page.getByRole('link', { name: 'node1', exact: true }).click();
  await expect(page.getByText(node1.address(), { exact: true })).toBeVisible();
  await review(page, 'module-information');

  await openTab(page, 'What if');
  await page.getByLabel('Resource', { exact: true }).fill('web');
  await page.getByRole('button', { name: 'Add a resource' }).click();
  await page.getByRole('button', { name: 'Simulate on node1' }).click();
  await expect(
    page.getByRole('alert').filter({ hasText: 'expected class.id=value' }),
  ).toBeVisible();
  await review(page, 'module-whatif-refused');
  await page.getByRole('button', { name: 'Remove this resource' }).last().click();
  await page.getByLabel('Resource', { exact: true }).fill(`ip.${lab.virtualIp()}`);
  await page.getByRole('button', { name: 'Simulate on node1' }).click();
  await expect(page.getByText('Action stopstart from failover rule ip_failure')).toBeVisible();
  await review(page, 'module-whatif');

  await openTab(page, 'Health check');
  await expect(page.getByRole('heading', { name: 'No errors were found.' })).toBeVisible();
  await review(page, 'module-health-passed');
  await node2.safekit('stop', '-m', 'notes');
  await expect(page.getByRole('heading', { name: '1 error was found.' })).toBeVisible();
  await review(page, 'module-health');
});

test('replication shows a resync with its time left, and then the writes', async ({ page }) => {
  await node1.safekit('module', 'stop', '-m', 'notes');
  await node1.sh(
    `sed -i -E '/reiallowedbw/!s/<rfs/& reiallowedbw="1000"/' $SAFE/modules/notes/conf/userconfig.xml`,
  );
  await node1.safekit('-H', '*', '-E', 'notes');
  await openConsole(page, node1, `${NOTES}/nodes/node2/replication`);
  await expect(page.getByText('No reachable node is primary.')).toBeVisible();
  await review(page, 'module-replication-stopped');

  await node1.safekit('start', '-m', 'notes');
  await node1.becomes('ALONE Ready');
  await expect(page.getByText('node1 has no up-to-date secondary.')).toBeVisible();
  await review(page, 'module-replication-alone');
  // In a new directory, so that the resync has nothing to compare and takes 20 s to send it.
  await node1.sh(`head -c 20M /dev/urandom >$(mktemp -d -p ${lab.replicated})/large`);
  await node2.safekit('start', '-m', 'notes');
  await expect(page.getByRole('progressbar', { name: 'Resync from node1' })).toBeVisible();
  await expect(page.getByText(/About .* left/).first()).toBeVisible();
  await review(page, 'module-resync');
  await paired();

  await page.getByRole('button', { name: 'Measurements as a table' }).click();
  const table = page.getByRole('table', { name: 'Measurements as a table' });
  const afterWrite = async () => {
    await node1.sh(`head -c 200K /dev/urandom >${lab.replicated}/small`);
    return table.locator('tbody tr').first().innerText();
  };
  await expect.poll(afterWrite).toMatch(/[kM]B\/s.*\d ms/s);
  await review(page, 'module-replication');
});

test('a split brain leaves a quarantine to inspect, acknowledge and purge', async ({ page }) => {
  await openConsole(page, node1, `${NOTES}/quarantine`, await lab.addUser('monica', 'Monitor'));
  await expect(page.getByText('node2 has no quarantine.')).toBeVisible();
  await review(page, 'module-quarantine-empty');
  await lab.cut(node1, node2);
  await node2.becomes('ALONE Ready');
  await node1.becomes('ALONE Ready');
  await node2.write(`${lab.replicated}/<i>order.txt`, 'only on node2');
  await node1.write(`${lab.replicated}/kept.txt`, 'only on node1');
  await lab.heal();
  await paired();
  const quarantine = page.getByRole('region', { name: 'On node2' }).getByRole('article');
  await expect(quarantine).toContainText('Changes made during a split brain');
  await expect(quarantine.getByRole('button')).toHaveCount(0);
  await review(page, 'module-quarantine-observer');

  await openConsole(page, node1, `${NOTES}/quarantine`);
  await quarantine.getByRole('button', { name: 'Show the files' }).click();
  await expect(quarantine).toContainText('<i>order.txt');
  const dialog = page.getByRole('dialog');
  await quarantine.getByRole('button', { name: 'Restore the files on node2' }).click();
  await dialog.getByRole('button', { name: 'Restore the files on node2' }).click();
  await expect(quarantine.getByRole('alert')).toContainText('/restored/notes-');
  expect(await node2.sh(`cat $SAFEVAR/restored/*${lab.replicated}/*order.txt`)).toBe(
    'only on node2',
  );
  await review(page, 'module-quarantine');
  await quarantine.getByRole('button', { name: 'Acknowledge on node2' }).click();
  await review(page, 'module-quarantine-acknowledge');
  await dialog.getByRole('button', { name: 'Acknowledge on node2' }).click();
  await expect(quarantine.getByText('Acknowledged', { exact: true })).toBeVisible();

  await quarantine.getByRole('button', { name: 'Purge on node2' }).click();
  await expect(dialog.getByRole('button', { name: 'Purge on node2' })).toBeDisabled();
  await review(page, 'module-quarantine-purge');
  await dialog.getByLabel('Type “notes” to confirm').fill('notes');
  await dialog.getByRole('button', { name: 'Purge on node2' }).click();
  await expect(page.getByText('node2 has no quarantine.')).toBeVisible();
  expect(await node2.safekit('quarantine', 'list', '-m', 'notes')).not.toContain('files');
});

test('a light module has only its node, and no tabs about data', async ({ page }) => {
  await node2.safekit('module', 'install', 'farm.safe', '-m', 'solo', '-r');
  await node2.write(
    `${lab.safe}/modules/solo/conf/userconfig.xml`,
    '<safe><service mode="light"/></safe>',
  );
  await node2.safekit('config', '-m', 'solo');
  await openConsole(page, node1, '/monitoring/modules/solo');
  await expect(page.getByRole('heading', { name: 'Light module solo' })).toBeVisible();
  await expect(page).toHaveURL(/solo\/overview\?node=node2$/);
  await expect(
    page.getByRole('link', { name: /^(Data|Quarantine|Replication|node1)$/ }),
  ).toHaveCount(0);
  await reviewTabs(page, 'module-light', {
    Log: 'The module has not logged anything on this node yet.',
    Resources: 'state.local',
    Information: 'Configuration of solo on node2',
    Timeline: 'The module has not changed its state yet.',
    'Health check': 'No errors were found.',
    'What if': 'Simulate on node2',
  });
  await node2.safekit('start', '-m', 'solo');
  await reviewTabs(page, 'module-light-up', { Log: 'Local state UP Ready', Timeline: 'Why?' });
  await page.goto(node1.url('/monitoring/modules/solo/nodes/node1'));
  await expect(page.getByText('node1 does not report the module solo.')).toBeVisible();
  await review(page, 'module-unknown-node');
  await page.goto(node1.url('/monitoring/modules/typo'));
  await expect(page.getByText('No node reports a configured module named typo.')).toBeVisible();
  await review(page, 'module-unknown');
});

test('the Debug menu generates dumps, and downloads the logs and a snapshot', async ({ page }) => {
  await paired();
  await openConsole(page, node1);
  const module = page.getByRole('article', { name: 'notes' });
  await expect(await choose(module, 'Generate the dump files')).toContainText('node1 and node2');
  await confirm(page, 'Generate the dump files');
  await expect
    .poll(() => node2.sh(`find ${lab.safevar} -path '*/dump_*/why.txt'`), { timeout: TRANSITION })
    .toContain('snapshot/modules/notes/dump_');

  await choose(tile(page, node2), 'Download the logs');
  const [log] = await Promise.all([
    page.waitForEvent('download'),
    confirm(page, 'Download the logs'),
  ]);
  expect(log.suggestedFilename()).toBe('notes-node2-log.txt');
  expect(await readFile(await log.path(), 'utf8')).toContain('Local state SECOND Ready');

  await expect(await choose(module, 'Download the snapshot')).toContainText('Keys are left out');
  await review(page, 'debug-snapshot');
  const [snapshot] = await Promise.all([
    page.waitForEvent('download', { timeout: TRANSITION }),
    confirm(page, 'Download the snapshot'),
  ]);
  expect(snapshot.suggestedFilename()).toBe('snapshot_notes.zip');
  const zip = await readFile(await snapshot.path(), 'latin1');
  expect(zip).toMatch(/snapshot_node1_notes\/notes\/dump_\w+\/log\.txt/);
  expect(zip).toMatch(/snapshot_node2_notes\/notes\/dump_\w+\/log\.txt/);
});

test('each tab says what it can while a node is down', async ({ page }) => {
  await node2.powerOff();
  await node1.becomes('ALONE Ready');
  await openConsole(page, node1, `${NOTES}/nodes/node2`);
  await expect(page.locator('[data-node=node2][data-state=unreachable]')).toBeVisible();
  await reviewTabs(page, 'module-down', {
    Log: 'Its log is stored on the node',
    Replication: 'node1 has no up-to-date secondary.',
    Information: node2.address(),
    Timeline: 'The state changes of node2 cannot be shown.',
    'Health check': 'node2 is unreachable.',
    Quarantine: 'Its quarantines can be listed when it is back.',
    'What if': 'Select another node above.',
    Resources: 'the last known ones',
  });
  await expect(page.getByRole('row', { name: 'state.local' })).toContainText('SECOND');
  await page.goto(node1.url('/monitoring/modules/solo'));
  const allDown = 'No node of this module can be reached.';
  await reviewTabs(page, 'module-light-down', { Log: allDown, 'Health check': allDown });
  await expect(page.getByRole('link', { name: /^(Data|Quarantine|Replication)$/ })).toHaveCount(0);
  await openConsole(page, node1);
  const debug = await choose(page.getByRole('article', { name: 'notes' }), 'Download the snapshot');
  await expect(debug).toContainText('node2 is unreachable and will be left out.');
  await review(page, 'debug-down');
  await openConsole(page, node1, `${NOTES}/nodes/node2`);

  await openTab(page, 'Log');
  await node2.powerOn();
  await expect(
    page.getByRole('region', { name: 'Log of node2' }).getByRole('row').last(),
  ).toBeAttached();
});
