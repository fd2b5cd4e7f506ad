import {
  expect,
  openConsole,
  openLab,
  review,
  test,
  TRANSITION,
  watchForViolations,
} from './support';
import { choose, confirm, shows, tile, verdictIs } from './support/monitoring';

const lab = openLab('mirror');
const { node1, node2 } = lab;

// The next story starts from this one's result.
test('a switchover through the dialog', async ({ page }) => {
  await openConsole(page, node1);
  await verdictIs(page, 'All is well.');
  await expect(page.getByText('node1 runs the application, and node2 can take over')).toBeVisible();
  await expect(tile(page, node1)).toContainText(lab.virtualIp());
  await review(page, 'monitoring');

  await page.getByRole('button', { name: 'Make node2 the primary' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('the application stops on node1 and starts on node2');
  await expect(dialog).toContainText('None. Both nodes have the same data');
  await expect(dialog).toContainText('safekit swap -m notes');
  await confirm(page, 'Make node2 the primary');

  await page.reload();
  await shows(page, node2, 'PRIM Ready');
  await expect(tile(page, node2)).toContainText(`Virtual IP${lab.virtualIp()}`);
  await expect(tile(page, node1)).not.toContainText(lab.virtualIp());
  await expect(page.getByText('Replication to node1 In sync')).toBeVisible();
  await page.getByRole('button', { name: /^Jobs/ }).click();
  await expect(dialog.getByRole('listitem').first()).toContainText(
    /Switchover: notes on node2.*admin.*Succeeded/,
  );
});

test('an action is refused when the state has changed', async ({ page }) => {
  await openConsole(page, node1);
  await shows(page, node1, 'SECOND Ready');
  const dialog = await choose(tile(page, node1), 'Stop on node1');
  await expect(dialog).toContainText('The application is not stopped.');

  // Somebody else switches over while the request is on its way.
  await page.route('**/actions/stop', async (route) => {
    await node1.safekit('swap', '-m', 'notes');
    await node1.becomes('PRIM Ready');
    await node2.becomes('SECOND Ready');
    await route.continue();
  });
  const stop = dialog.getByRole('button', { name: 'Stop on node1' });
  await stop.click();
  await expect(dialog).toContainText('is PRIM Ready on node1, not SECOND Ready', {
    timeout: TRANSITION,
  });
  await expect(dialog).toContainText('The state has changed since this dialog opened');
  await expect(stop).toBeDisabled();
  expect(await node1.state()).toBe('PRIM Ready');

  await shows(page, node2, 'SECOND Ready');
  await dialog.getByRole('button', { name: 'Review the action' }).click();
  await expect(dialog).toContainText('The application stops on node1');
  await expect(stop).toBeEnabled();
});

test('a power cut, watched on both nodes', async ({ page, browser }) => {
  const context = await browser.newContext();
  const violations = await watchForViolations(context);
  const orphan = await context.newPage();
  await openConsole(orphan, node1);
  await openConsole(page, node2);
  await verdictIs(orphan, 'All is well.');
  await verdictIs(page, 'All is well.');

  await node1.powerOff();

  await shows(page, node2, 'ALONE Ready');
  await verdictIs(page, /needs? attention/);
  await expect(tile(page, node1)).toContainText(/Unreachable.*Contact lost\d+ (sec|min) ago/);
  await expect(tile(page, node2)).toContainText(lab.virtualIp());
  await expect(page.getByRole('region', { name: 'Problems' })).toContainText('node1');

  await verdictIs(orphan, 'The current state is unknown.');
  await expect(tile(orphan, node2)).toHaveAttribute('data-stale');
  await expect(tile(orphan, node2)).toContainText('Last update');
  await expect(orphan.getByRole('button', { name: 'Make node2 the primary' })).toBeDisabled();
  await review(orphan, 'monitoring-stale');
  await context.close();
  expect(violations).toEqual([]);
});
