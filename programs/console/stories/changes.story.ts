import { expect, openConsole, openLab, review, test, TRANSITION } from './support';
import { choose, confirm, shows } from './support/monitoring';

const lab = openLab('mirror');
const { node1, node2 } = lab;

test('the virtual IP address changes, even if the page is reloaded', async ({ page }) => {
  await openConsole(page, node2);
  const address = lab.virtualIp(1);
  const dialog = await choose(
    page.getByRole('article', { name: 'notes' }),
    'Change the virtual IP address',
  );
  await dialog.getByLabel('New virtual IP address').fill(`${address}/24`);
  await dialog.getByRole('button', { name: 'Show the plan' }).click();
  await expect(dialog).toContainText('without a netmask');
  await dialog.getByLabel('New virtual IP address').fill(address);
  await dialog.getByRole('button', { name: 'Show the plan' }).click();
  await expect(dialog).toContainText(/Stop notes on node2.*Stop notes on node1/, {
    timeout: TRANSITION,
  });
  await review(page, 'change-vip');
  await confirm(page, 'Apply and restart notes');
  await page.reload();
  await expect.poll(() => node1.sh('ip -o address'), { timeout: TRANSITION }).toContain(address);
  await shows(page, node1, 'PRIM Ready');
});

test('a directory is added from the node that has its files', async ({ page }) => {
  const directory = `${lab.replicated}-more`;
  await node2.sh(`mkdir ${directory} && echo kept >${directory}/file`);
  await openConsole(page, node1);
  const dialog = await choose(
    page.getByRole('article', { name: 'notes' }),
    'Add a replicated directory',
  );
  await dialog.getByLabel('Directory', { exact: true }).fill(directory);
  await dialog.getByRole('button', { name: 'Show the plan' }).click();
  await expect(dialog).toContainText('Switch over to node2, which has the files.');
  await review(page, 'change-directory');
  await confirm(page, 'Apply and restart notes');
  await expect
    .poll(() => node1.sh(`cat ${directory}/file || true`), { timeout: TRANSITION })
    .toBe('kept');
  await shows(page, node2, 'PRIM Ready');
});

test('an update asks about a conflicting edit, and is undone', async ({ page }) => {
  const files = `${lab.safe}/modules/old`;
  const firstLine = () => node1.sh(`head -n 1 ${files}/bin/start_prim`);
  for (const node of lab.nodes) await node.sh(`mkdir ${lab.replicated}-old`);
  await node1.sh(`
    ${lab.safe}/safekit module install -m old ${lab.safe}/Application_Modules/generic/mirror.safe
    sed -i 's/service1, service2//; s|/repdir|${lab.replicated}-old|; s/10.1.0.126/${lab.virtualIp(2)}/' ${files}/conf/userconfig.xml
    sed -i '/^bin.start_prim:#!/s/$/ -u/' ${files}/conf/template.origin
    sed -i '1s/$/ -x/' ${files}/bin/start_prim
    ${lab.safe}/safekit -H node1,node2 -E old`);
  await openConsole(page, node1);
  const module = page.getByRole('article', { name: 'old' });
  const dialog = await choose(module, 'Update from its template');
  const showPlan = dialog.getByRole('button', { name: 'Show the plan' });
  await showPlan.click();
  await expect(dialog.getByRole('radiogroup')).toContainText(/bin\/start_prim.* -x/s);
  await expect(showPlan).toBeDisabled();
  await dialog.getByLabel('Replace my file').check();
  await review(page, 'change-update-conflict');
  await showPlan.click();
  await expect(dialog).toContainText('Apply the configuration on node1 and node2.');
  await review(page, 'change-update');
  await confirm(page, 'Apply to old');
  await page.getByRole('button', { name: /^Jobs/ }).click();
  const job = dialog.getByRole('listitem').first();
  await expect(job).toContainText(/update.*Succeeded/i, { timeout: TRANSITION });
  await page.keyboard.press('Escape');
  expect(await firstLine()).toBe('#!/bin/sh');

  const undo = await choose(module, 'Undo the last update');
  await undo.getByRole('button', { name: 'Show the plan' }).click();
  await confirm(page, 'Apply to old');
  await expect.poll(firstLine, { timeout: TRANSITION }).toContain('-x');
});
