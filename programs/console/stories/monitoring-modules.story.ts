import { expect, openConsole, openLab, review, test } from './support';
import { choose, confirm, shows, tile, verdictIs, watchAlarms } from './support/monitoring';

const lab = openLab('cluster');
const { node1, node2 } = lab;

async function addLightModule(module: string) {
  await node2.safekit('module', 'install', '-m', module, 'softerrd.safe');
  await node2.sh(`rm $SAFE/modules/${module}/bin/*`);
  const config = '<safe><service mode="light"/></safe>';
  await node2.write(`$SAFE/modules/${module}/conf/userconfig.xml`, config);
  await node2.safekit('config', '-m', module);
}

test('a cluster without modules shows the next step', async ({ page }) => {
  await openConsole(page, node1);
  await expect(page.getByRole('button', { name: 'Create a module' })).toBeVisible();
  await review(page, 'monitoring-empty');
  await openConsole(page, node1, '/monitoring', await lab.addUser('monica', 'Monitor'));
  await expect(page.getByText('This needs a user with the role Admin.')).toBeVisible();
});

test('a light module of another node is started', async ({ page }) => {
  await addLightModule('reports');
  await openConsole(page, node1);
  const alarms = await watchAlarms(page);
  await choose(tile(page, node2, 'reports'), 'Start on node2');
  await confirm(page, 'Start on node2');
  await shows(page, node2, 'UP Ready', 'reports');
  expect(await node2.state('reports')).toBe('UP Ready');
  await verdictIs(page, 'All is well.');
  // The module is unprotected until its first start, but the start itself raises no alarm.
  expect(await alarms()).toEqual([expect.stringContaining('NEVER_STARTED')]);
  await review(page, 'monitoring-light');
});

test('many modules become a list with a filter', async ({ page }) => {
  for (const module of ['billing', 'cache', 'dns', 'mail', 'a_module_with_a_very_long_name']) {
    await addLightModule(module);
  }
  await node1.sh(
    `$SAFE/safekit init notes.safe -m notes --yes --peer node2 --ip ${lab.virtualIp()} --directory ${lab.replicated}`,
  );
  await node1.safekit('prim', '-m', 'notes');
  await node1.becomes('ALONE Ready');
  await node2.safekit('second', '-m', 'notes');
  await openConsole(page, node1);
  await shows(page, node1, 'PRIM Ready');
  await expect(page.getByRole('article')).toHaveCount(7);
  await review(page, 'monitoring-list');

  await page.getByPlaceholder('Filter by name').fill(' MAIL');
  await expect(page.getByRole('article')).toHaveCount(1);
  await page.getByPlaceholder('Filter by name').fill('web');
  await expect(page.getByText('No module has “web” in its name.')).toBeVisible();
  await review(page, 'monitoring-no-match');

  await node2.powerOff();
  await page.goto(node1.url('/monitoring', 'fr'));
  await shows(page, node1, 'ALONE Ready');
  await expect(page.getByRole('article', { name: 'reports' })).toContainText(
    'Aucun nœud joignable',
  );
  await review(page, 'monitoring-list-node-down');
  await page.getByRole('button', { name: 'Schémas' }).click();
  await page.getByPlaceholder('Filtrer par nom').fill('notes');
  await expect(tile(page, node1)).toContainText(lab.virtualIp());
  await review(page, 'monitoring-french');
});
