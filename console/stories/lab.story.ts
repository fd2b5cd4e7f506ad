import { expect, openConsole, openLab, review, test } from './support';

const lab = openLab('mirror');
const { node1, node2 } = lab;

test('a node serves the console while its peer has no power', async ({ page }) => {
  await openConsole(page, node2, '/monitoring', await lab.addUser('monica', 'Monitor'));
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await review(page, 'lab');

  await node1.powerOff();
  await node2.becomes('ALONE Ready');
  await expect(page.request.get(node1.url())).rejects.toThrow();
  await page.reload();
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();

  await node1.powerOn();
  await openConsole(page, node1);
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
});
