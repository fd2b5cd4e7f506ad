import { expect, openConsole, openLab, review, test, TRANSITION } from './support';
import { shows, verdictIs } from './support/monitoring';

const lab = openLab('cluster', 3);
const { node1, node2, node3 } = lab;

const HEALTH = `curl -fsm 5 http://${lab.virtualIp()}:8080/health`;

test('the console shows the arbiter, its loss, and a node that waits for it', async ({ page }) => {
  await node1.sh(
    `$SAFE/safekit init notes.safe -m notes --yes --peer node2 --arbiter node3 --ip ${lab.virtualIp()} --directory ${lab.replicated}`,
  );
  await node1.safekit('prim', '-m', 'notes');
  await node1.becomes('ALONE Ready');
  await node2.safekit('second', '-m', 'notes');
  await node1.becomes('PRIM Ready');

  await openConsole(page, node2);
  const module = page.getByRole('article', { name: 'notes' });
  const problems = page.getByRole('region', { name: 'Problems' });
  await expect(module).toContainText('arbiter node3, working.', { timeout: TRANSITION });
  await verdictIs(page, 'All is well.');
  await review(page, 'arbiter-working');

  await node3.powerOff();
  await expect(module).toContainText('arbiter node3, not working.', { timeout: TRANSITION });
  await expect(problems).toContainText('automatic failover is not possible');
  expect(await lab.client(HEALTH)).toBe('ok');
  await review(page, 'arbiter-down');
  await expect(module).not.toContainText(/can take over/i);

  await node1.powerOff();
  await shows(page, node2, 'WAIT NotReady');
  await expect(problems).toContainText('node2 is waiting for the arbiter node3', {
    timeout: TRANSITION,
  });
  await expect(module).toContainText(/Heartbeat on default\s*(Unknown|Down)/);
  await review(page, 'arbiter-waiting');

  await node3.powerOn();
  await shows(page, node2, 'ALONE Ready');
  expect(await lab.client(HEALTH)).toBe('ok');
});
