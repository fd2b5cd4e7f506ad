import { expect, openConsole, openLab, test, TRANSITION } from './support';
import { invite, nodeField } from './support/cluster';
import { newModule } from './support/modules';
import { ModuleWizard } from './support/wizard';

const lab = openLab('fresh');
const { node1, node2 } = lab;

test('two fresh nodes become a cluster that runs a mirror', async ({ page }) => {
  await node1.write(`${lab.replicated}/first.txt`, 'written before the cluster');
  await openConsole(page, node1, '/');
  await nodeField(page, 1, 2, 'address').fill(node2.address());
  page.once('dialog', (leave) => void leave.accept());
  await page.reload();
  await expect(nodeField(page, 1, 2, 'address')).toHaveValue(node2.address());
  await invite(page, node2);
  await expect(nodeField(page, 1, 2, 'name')).toHaveValue('node2');
  await page.getByRole('button', { name: 'Next' }).click();
  await page.getByRole('button', { name: 'Save and apply' }).click();
  await expect(page.getByText('node2 has joined the cluster.')).toBeVisible();
  await page.getByRole('button', { name: 'Configure modules' }).click();

  await newModule(page, 'notes', 'app');
  const wizard = new ModuleWizard(page);
  await page.getByLabel('Virtual IP address', { exact: true }).fill(lab.virtualIp());
  await page.getByLabel('Directory', { exact: true }).fill(lab.replicated);
  await wizard.apply();
  await wizard.firstStart(node1);

  await page.getByRole('link', { name: 'Monitoring', exact: true }).click();
  const timeout = TRANSITION;
  await expect(page.locator('[data-node=node1][data-state="PRIM Ready"]')).toBeVisible({ timeout });
  await expect(page.locator('[data-node=node2][data-state="SECOND Ready"]')).toBeVisible();
  expect(await node2.sh(`cat ${lab.replicated}/first.txt`)).toBe('written before the cluster');
  expect(await node1.sh('ip -o address')).toContain(lab.virtualIp());
});
