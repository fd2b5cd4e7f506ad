import type { Page } from '@playwright/test';
import { expect, openConsole, openLab, review, test, TRANSITION } from './support';
import { DEVICE, DEVICE_PASSWORD, POWER, startFenceDevice } from './support/fenceDevice';
import { addImportingTemplate } from './support/importing';
import { choose, confirm, shows, verdictIs } from './support/monitoring';
import { ModuleWizard } from './support/wizard';

const lab = openLab('cluster', 3);
const { node1, node2, node3 } = lab;

const HEALTH = `curl -fsm 5 http://${lab.virtualIp()}:8080/health`;
const XML = '$SAFE/modules/notes/conf/userconfig.xml';

const card = (page: Page) => page.getByRole('article', { name: 'notes' });
const problems = (page: Page) => page.getByRole('region', { name: 'Problems' });

async function protectionIs(page: Page, text: string) {
  await expect(card(page)).toContainText(text, { timeout: TRANSITION });
}

/** Presses a remedy's button, and returns its dialog. */
async function remedy(page: Page, name: string) {
  await problems(page).getByRole('button', { name }).click({ timeout: TRANSITION });
  return page.getByRole('dialog');
}

async function node1Rejoins(page: Page) {
  await node1.powerOn();
  await node1.safekit('start', '-m', 'notes');
  await shows(page, node1, 'SECOND Ready');
  await shows(page, node2, 'PRIM Ready');
}

test('the form of a new module plans the protection that it shows', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  const showPlan = page.getByRole('button', { name: 'Show the plan' });
  await addImportingTemplate(lab);
  await openConsole(page, node1, '/configuration/modules');
  await page.getByRole('tab', { name: 'New module' }).click();
  await page.getByRole('button', { name: 'Set up Tiny server' }).click();
  await dialog.getByLabel('The other node of the mirror').selectOption('node2');
  await dialog.getByLabel('Virtual IP address').fill(lab.virtualIp());
  await expect(dialog.getByLabel('Arbiter that prevents')).toHaveValue('node3');
  await showPlan.click();
  await expect(dialog).toContainText('The arbiter node3 prevents split brain.');
  await expect(dialog).toContainText('--arbiter node3');

  await dialog.getByLabel('Arbiter that prevents').selectOption('none');
  await expect(dialog.getByLabel('Witness that prevents')).toHaveValue('gateway');
  await showPlan.click();
  await expect(dialog).toContainText('The witness that prevents split brain is the gateway.');
  await review(page, 'setup-witness');
});

test('the console shows the arbiter, its loss, and a node that waits for it', async ({ page }) => {
  await node1.sh(
    `$SAFE/safekit init notes.safe -m notes --yes --peer node2 --ip ${lab.virtualIp()} --directory ${lab.replicated}`,
  );
  await openConsole(page, node2);
  await expect(card(page)).toContainText('The module has never run.');
  await review(page, 'never-started');
  await node1.safekit('prim', '-m', 'notes');
  await node1.becomes('ALONE Ready');
  await node2.safekit('second', '-m', 'notes');
  await node1.becomes('PRIM Ready');

  await protectionIs(page, 'arbiter node3, working.');
  await verdictIs(page, 'All is well.');
  await review(page, 'arbiter-working');

  await node3.powerOff();
  await protectionIs(page, 'arbiter node3, not working.');
  await expect(problems(page)).toContainText('automatic failover is not possible');
  expect(await lab.client(HEALTH)).toBe('ok');
  await review(page, 'arbiter-down');
  await expect(card(page)).not.toContainText(/can take over/i);

  await node1.powerOff();
  await shows(page, node2, 'WAIT NotReady');
  await expect(problems(page)).toContainText('node2 is waiting for the arbiter node3', {
    timeout: TRANSITION,
  });
  await expect(card(page)).toContainText(/Heartbeat on default\s*(Unknown|Down)/);
  // A stopped module would not take over when the arbiter returns.
  await expect(problems(page).getByRole('button', { name: 'Stop on node2' })).toHaveCount(0);
  await review(page, 'arbiter-waiting');

  await node3.powerOn();
  await shows(page, node2, 'ALONE Ready');
  expect(await lab.client(HEALTH)).toBe('ok');
});

test('with the arbiter lost for good, a node is forced and the arbiter removed', async ({
  page,
}) => {
  await openConsole(page, node2);
  await node1Rejoins(page);
  await expect.poll(() => node2.safekit('get', '-r', 'arbiter.lock', '-m', 'notes')).toBe('free');
  await node3.powerOff();
  await node1.powerOff();
  const force = 'Keep the data of node2';
  await expect(problems(page)).toContainText('WRITES_BLOCKED', { timeout: TRANSITION });
  const dialog = await remedy(page, force);
  await expect(dialog).toContainText('Make sure that node1 is powered off.');
  await dialog.getByLabel('Type “notes” to confirm').fill('notes');
  await review(page, 'action-force');
  await confirm(page, force);
  await shows(page, node2, 'ALONE Ready');
  expect(await lab.client(HEALTH)).toBe('ok');

  await node1Rejoins(page);
  await expect(await remedy(page, 'Remove the arbiter')).toContainText('both can become primary');
  await review(page, 'action-remove-arbiter');
  await confirm(page, 'Remove the arbiter');
  await protectionIs(page, 'No split-brain protection.');
  for (const node of [node1, node2]) await node.sh(`! grep '<arbiter' ${XML}`);
  expect(await lab.client(HEALTH)).toBe('ok');
  await node3.powerOn();
});

test('an arbiter is added on the card or in the wizard, and removed in the menu', async ({
  page,
}) => {
  const use = 'Use node3 as arbiter';
  async function remove() {
    await protectionIs(page, 'arbiter node3, working.');
    await choose(card(page), 'Remove the arbiter');
    await confirm(page, 'Remove the arbiter');
    await expect(card(page).getByRole('button', { name: use })).toBeVisible();
  }
  await openConsole(page, node1);
  await protectionIs(page, use);
  await review(page, 'arbiter-offer');
  await card(page).getByRole('button', { name: use }).click();
  await confirm(page, use);
  await page.getByRole('link', { name: 'Modules', exact: true }).click();
  await expect(page.getByRole('row', { name: 'node3' })).toContainText('Arbiter of this module');
  await openConsole(page, node2);
  await remove();

  await choose(card(page), 'Configure');
  await page.getByRole('radio', { name: use }).check();
  await new ModuleWizard(page).apply();
  await openConsole(page, node2);
  await remove();
});

test('a witness is added in the menu, and the warning about no protection can be refused', async ({
  page,
}) => {
  const [use, refuse] = ['Use the gateway as witness', 'Run without split-brain protection'];
  await openConsole(page, node2);
  await expect(await remedy(page, refuse)).toContainText('both can become primary');
  await confirm(page, refuse);
  await verdictIs(page, 'All is well.');
  await choose(card(page), use);
  await confirm(page, use);
  await protectionIs(page, 'witness 10.77.0.254, working.');
  await review(page, 'witness-working');
});

test('fencing is set up and tested in the form, and its secrets stay in their files', async ({
  page,
}) => {
  const device = (name: string) =>
    page.getByRole('group', { name: `Device that powers off ${name}` });
  for (const node of [node1, node2]) await startFenceDevice(node);
  await openConsole(page, node2);
  await node2.safekit('witness', 'remove', '-m', 'notes');
  await card(page).getByRole('link', { name: 'Set up fencing' }).click();
  const choice = page.getByRole('radio', { name: 'Use fencing between node1 and node2' });
  await expect(choice).toBeInViewport();
  await choice.check();
  await page.getByLabel('Additional delay').fill('3s');
  for (const [{ name }, peer] of [
    [node1, node2],
    [node2, node1],
  ] as const) {
    const form = device(name);
    await form.getByLabel('Fence agent').selectOption('fence_vmware_rest');
    await form.getByLabel('Add a parameter').selectOption('ipport');
    for (const [key, value] of Object.entries(DEVICE))
      await form.getByLabel(key, { exact: true }).fill(value);
    for (const [password, verdict] of [
      ['mistyped', 'cannot query'],
      [DEVICE_PASSWORD, 'can query'],
    ] as const) {
      await form.getByRole('button', { name: /Enter the secret|Replace/ }).click();
      await page.getByRole('dialog').getByLabel('password', { exact: true }).fill(password);
      await confirm(page, `Store the secret on ${peer.name}`);
      await form.getByRole('button', { name: `Test from ${peer.name}` }).click();
      await expect(form.getByRole('alert')).toContainText(verdict);
    }
    expect(await peer.sh('stat -c "%a %n" /etc/fencing/*')).toBe(
      `600 /etc/fencing/notes-${name}-password`,
    );
  }
  await review(page, 'fencing-form');
  await new ModuleWizard(page).apply();
  await node1.sh(`echo ${DEVICE_PASSWORD} | $SAFE/safekit fencing secret notes-node2-password`);
  expect(await node1.safekit('fencing', 'test', '-m', 'notes')).toContain('node1 can query');
  for (const node of [node1, node2])
    await node.sh(`! grep -rs ${DEVICE_PASSWORD} $SAFE/modules $SAFEVAR`);
});

test('the console shows fencing, a failing agent, and a node that waits for it', async ({
  page,
}) => {
  await openConsole(page, node2);
  await protectionIs(page, 'fencing, working.');
  await verdictIs(page, 'All is well.');

  await node2.write(POWER, 'broken');
  await protectionIs(page, 'fencing, not working.');
  await expect(problems(page)).toContainText('the fence agent fails on node2');
  await review(page, 'fencing-down');

  await node1.powerOff();
  await shows(page, node2, 'WAIT NotReady');
  await expect(problems(page)).toContainText('node2 is waiting until it has fenced node1');
  await review(page, 'fencing-waiting');

  await node2.write(POWER, 'on');
  await shows(page, node2, 'ALONE Ready');
  expect(await lab.client(HEALTH)).toBe('ok');
});
