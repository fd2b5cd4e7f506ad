// Run by tests/applications/stacks against two hosts, of which node1 has a WordPress site.
import { expect, review, test, TRANSITION } from '.';

const ORIGIN = 'https://127.0.0.1:9453';

test('three running services become one mirror', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name });
  const dialog = page.getByRole('dialog');
  const data = { username: 'admin', password: process.env.PASSWORD };
  await expect(await page.request.post(`${ORIGIN}/login`, { data })).toBeOK();
  await page.goto(`${ORIGIN}/console/en/configuration/modules`);
  await page.getByRole('tab', { name: 'New module' }).click();
  await button('Set up Any systemd service').click();
  await dialog.getByLabel('Name of the new module').fill('blog');
  await dialog.getByLabel('Virtual IP address').fill('10.1.0.142');
  for (const name of ['mariadb', 'php8.2-fpm', 'nginx']) {
    await dialog.getByRole('checkbox', { name, exact: true }).check();
  }
  await expect(dialog.getByRole('checkbox', { name: '/var/lib/wordpress' })).toBeChecked({
    timeout: TRANSITION,
  });
  await dialog.getByLabel('URL of a page').fill('http://blog.example/');
  await review(page, 'stack-setup');
  await button('Show the plan').click();
  await button('Create the module').click({ timeout: TRANSITION });

  await button('Start blog for the first time').click({ timeout: TRANSITION });
  await dialog.getByRole('radio', { name: 'node1' }).check();
  await review(page, 'stack-start');
  await dialog.getByRole('button', { name: /node1/ }).click();
  await expect(dialog).toBeHidden({ timeout: TRANSITION });
  await page.setViewportSize({ width: 1366, height: 850 });
  await page.goto(`${ORIGIN}/console/en/monitoring`);
  await expect(
    page.locator('[data-state="SECOND Ready"]').getByRole('button').first(),
  ).toBeInViewport({ ratio: 1, timeout: TRANSITION });
  await review(page, 'stack-monitoring');

  await page.locator('[data-node=node1]').getByRole('link', { name: 'Services' }).click();
  await button('Restart nginx').click();
  await dialog.getByRole('button', { name: 'Restart' }).click();
  const row = page.getByRole('row', { name: 'nginx' });
  await expect(row).toContainText('1 restart');
  await review(page, 'stack-services');
  await row.getByRole('link', { name: 'Log' }).click();
  await expect(page.getByRole('region', { name: /^journal: / })).toHaveText([/nginx/]);
});
