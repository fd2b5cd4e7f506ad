// Run by tests/applications against two hosts on which PostgreSQL is merely installed.
import { writeFile } from 'node:fs/promises';
import { expect, review, test, TRANSITION } from '.';

const ORIGIN = 'https://127.0.0.1:9453';
const { PASSWORD = '', CONNECTION_FILE = '' } = process.env;

test('from the catalog to a running database', async ({ page }) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  const dialog = page.getByRole('dialog');
  const data = { username: 'admin', password: PASSWORD };
  await expect(await page.request.post(`${ORIGIN}/login`, { data })).toBeOK();
  await page.goto(`${ORIGIN}/console/en/configuration/modules`);
  await page.getByRole('tab', { name: 'New module' }).click();

  await button('Set up OCF resource agents').click();
  await dialog.getByLabel('Agents in the order').fill('symlink');
  await expect(dialog.getByLabel('symlink target')).toBeVisible();
  await review(page, 'setup-ocf');
  await button('Cancel').click();
  await review(page, 'catalog');

  await button('Set up PostgreSQL').click();
  await expect(dialog.getByLabel('Data directory')).toHaveValue('/var/lib/postgresql/15/main');
  await dialog.getByLabel('Name of the new module').fill('browser');
  await dialog.getByLabel('Virtual IP address').fill('10.1.0.2');
  await dialog.getByLabel('Database and user').fill('shop');
  await dialog.getByLabel('Password of that user').fill(PASSWORD);
  await expect(dialog.getByLabel('Network from which')).toHaveValue('10.1.0.0/24');
  await button('Show the plan').click();
  await expect(dialog).toContainText('10.1.0.2 is not free');
  await dialog.getByLabel('Virtual IP address').fill('10.1.0.103');
  await review(page, 'setup-postgresql');
  await button('Show the plan').click();
  await button('Create the module').click({ timeout: TRANSITION });

  const connection = page.getByRole('group', { name: 'clients connect' }).locator('code');
  await writeFile(CONNECTION_FILE, await connection.innerText({ timeout: TRANSITION }));
  await review(page, 'setup-result');
  await button('Start browser for the first time').click();
  await dialog.getByRole('radio', { name: 'node1' }).check();
  await dialog.getByRole('button', { name: /node1/ }).click();
  await expect(dialog).toBeHidden({ timeout: TRANSITION });
});
