import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Locator } from '@playwright/test';
import { expect, openConsole, openLab, review, test, TRANSITION } from './support';

const ROOT = resolve(import.meta.dirname, '../../..');
test.skip(
  !existsSync(`${ROOT}/target/minio/2025`),
  'MinIO is not installed: packaging/prepare bucket',
);

const lab = openLab('cluster');
const { node1, node2 } = lab;
const SLOW = { timeout: TRANSITION };
const endpoint = () => `http://${node1.address()}:9000`;

async function fillAccess(dialog: Locator, secretKey = 'lab-secret-key') {
  await dialog.getByLabel('Endpoint').fill(endpoint());
  await dialog.getByLabel('Access key ID').fill('lab-access-key');
  await dialog.getByLabel('Secret access key').fill(secretKey);
}

test('init and the console make a bucket the arbiter', async ({ page }) => {
  await node1.sh(
    `setsid -f ${ROOT}/tests/lab/bucket/serve 2025 lab-secret-key >store.out 2>&1 </dev/null`,
  );
  await expect
    .poll(() => node1.sh(`curl -s ${endpoint()}/safekit/x || true`), SLOW)
    .toContain('AccessDenied');
  await node1.sh(
    `AWS_ACCESS_KEY_ID=lab-access-key AWS_SECRET_ACCESS_KEY=lab-secret-key $SAFE/safekit init notes.safe -m notes --yes --arbiter s3://safekit/first --endpoint ${endpoint()} --ip ${lab.virtualIp()} --directory ${lab.replicated}`,
  );
  await node1.safekit('prim', '-m', 'notes');
  await node1.becomes('ALONE Ready');
  await node2.safekit('second', '-m', 'notes');
  await openConsole(page, node2);
  const card = page.getByRole('article', { name: 'notes' });
  await expect(card).toContainText('arbiter s3://safekit/first, working.', SLOW);

  await node1.safekit('arbiter', 'remove', '-m', 'notes');
  await card.getByRole('button', { name: 'Use a bucket as arbiter' }).click(SLOW);
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Bucket and prefix').fill('s3://safekit/second');
  await fillAccess(dialog, 'mistyped');
  await dialog.getByRole('button', { name: 'Test and use' }).click();
  await expect(dialog).toContainText('The secret key is wrong', SLOW);
  await review(page, 'bucket-arbiter');
  await fillAccess(dialog);
  await dialog.getByRole('button', { name: 'Test and use' }).click();
  await expect(card).toContainText('arbiter s3://safekit/second, working.', SLOW);
  await expect(page.getByText('Never delete the lock object')).toBeVisible(SLOW);
});

test('one page sets up backups, takes one and lists it', async ({ page }) => {
  await openConsole(page, node1, '/monitoring/modules/notes/backups');
  await page.getByRole('button', { name: 'Set up backups' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Repository').fill('s3://safekit/notes');
  await fillAccess(dialog);
  await dialog.getByLabel('Encryption password').fill('pässword');
  await expect(dialog.getByRole('button', { name: 'Save' })).toBeDisabled();
  await dialog.getByLabel('Repeat the password').fill('pässword');
  await dialog.getByLabel('Schedule').fill('0 0 29 2 *');
  await dialog.getByLabel('Daily backups').fill('30');
  await review(page, 'backups-form');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByText('30 daily')).toBeVisible(SLOW);

  await page.getByRole('button', { name: 'Back up now' }).click(SLOW);
  await expect(page.getByRole('row', { name: 'node2' })).toContainText(
    'safekit backup restore',
    SLOW,
  );
  await page.getByRole('button', { name: 'Test a restore' }).click(SLOW);
  await expect(page.locator('.sk-toasts')).toContainText('Test a restore', SLOW);
  await review(page, 'backups');
  // The password that was typed opens the repository without SafeKit.
  expect(
    await node2.sh(
      `AWS_ACCESS_KEY_ID=lab-access-key AWS_SECRET_ACCESS_KEY=lab-secret-key RESTIC_PASSWORD=$(printf 'p\\303\\244ssword') restic --no-cache -r s3:${endpoint()}/safekit/notes ls latest`,
    ),
  ).toContain('notes.safe');

  await page.reload();
  await page.getByRole('button', { name: 'Turn off backups' }).click(SLOW);
  await dialog.getByRole('button', { name: 'Turn off backups' }).click();
  await expect(page.getByText('has no scheduled backups')).toBeVisible(SLOW);
});
