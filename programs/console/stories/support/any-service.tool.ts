// Run by tests/applications/learned-services against two hosts on which InfluxDB is running.
import { expect, review, test, TRANSITION } from '.';

const ORIGIN = 'https://127.0.0.1:9453';

test('from the name of a service to a running mirror', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name });
  const dialog = page.getByRole('dialog');
  const box = (name: string | RegExp) => dialog.getByRole('checkbox', { name });
  const addService = async (name: string) => {
    await dialog.getByLabel('Another service').fill(name);
    await page.keyboard.press('Enter');
  };
  const data = { username: 'admin', password: process.env.PASSWORD };
  await expect(await page.request.post(`${ORIGIN}/login`, { data })).toBeOK();
  await page.goto(`${ORIGIN}/console/en/configuration/modules`);
  await page.getByRole('tab', { name: 'New module' }).click();

  await button('Set up Any systemd service').click();
  await addService('postgresql');
  await button('Use the template postgresql.safe').click();
  await expect(dialog.getByLabel('Data directory')).toHaveValue('/var/lib/postgresql/15/main');
  await button('Cancel').click();
  await review(page, 'catalog');

  await button('Set up Any systemd service').click();
  await dialog.getByLabel('Name of the new module').fill('influxdb');
  await dialog.getByLabel('Virtual IP address').fill('10.1.0.101');
  await addService('influks');
  await expect(dialog).toContainText('systemd has no service influks');
  await expect(button('Show the plan')).toBeDisabled();
  await box('influks').click();
  await box(/^influxdb/).check();
  await expect(box('/var/lib/influxdb')).toBeChecked();
  await expect(box('/etc/influxdb')).toBeChecked();
  await expect(dialog.getByLabel('TCP ports')).toHaveValue('8086');
  await expect(dialog).toContainText('runs as the user influxdb');
  await review(page, 'setup-service');
  await button('Show the plan').click();
  await button('Create the module').click({ timeout: TRANSITION });

  await button('Start influxdb for the first time').click({ timeout: TRANSITION });
  await dialog.getByRole('radio', { name: 'node1' }).check();
  await dialog.getByRole('button', { name: /node1/ }).click();
  await expect(dialog).toBeHidden({ timeout: TRANSITION });
});
