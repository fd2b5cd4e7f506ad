// Run by tests/applications/repair, after a typo in postgresql.conf has stopped both nodes.
import { execSync } from 'node:child_process';
import { expect, review, test, TRANSITION } from '.';
import { confirm, verdictIs } from './monitoring';

const ORIGIN = 'https://127.0.0.1:9453';
/** CORRECTION is the shell command that removes the typo on the node NEWEST. */
const { PASSWORD = '', NEWEST = '', CORRECTION = '' } = process.env;
const ERROR = 'unrecognized configuration parameter "work_men"';

test('from a typo to a serving pair', async ({ page }) => {
  const problems = page.getByRole('region', { name: 'Problems' });
  const logIn = async (username: string) => {
    await page.context().clearCookies();
    const data = { username, password: PASSWORD };
    await expect(await page.request.post(`${ORIGIN}/login`, { data })).toBeOK();
  };

  await logIn('operator');
  const refused = await page.request.get(`${ORIGIN}/api/v1.0/modules/postgresql/log/application`);
  expect(refused.status()).toBe(403);
  expect(await refused.text()).toContain('needs the role Admin');

  await logIn('admin');
  await page.goto(`${ORIGIN}/console/en/monitoring`);
  await expect(problems).toContainText(ERROR);
  await review(page, 'repair-needed');
  await problems.getByRole('link', { name: 'Show the application log of node2' }).click();
  await expect(page.getByRole('region', { name: 'postgresql-15-main.log' })).toContainText(ERROR);
  await review(page, 'application-log');

  await page.goBack();
  await problems.getByRole('button', { name: 'Repair postgresql' }).click();
  await confirm(page, 'Repair postgresql');
  await expect(problems).toContainText(`Its files are writable on ${NEWEST}`, {
    timeout: TRANSITION,
  });
  execSync(CORRECTION);
  await page.reload();
  await verdictIs(page, /stopped for a repair/);
  await review(page, 'under-repair');

  await problems.getByRole('button', { name: 'Start postgresql on all nodes' }).click();
  await expect(page.getByRole('dialog')).toContainText('The repair ends.');
  await confirm(page, 'Start postgresql on all nodes');
  await verdictIs(page, 'All is well.');
});
