import { execFileSync } from 'node:child_process';
import type { Page } from '@playwright/test';
import { expect, openConsole, openLab, review, test, TRANSITION } from './support';

const lab = openLab('mirror');
const { node1, node2 } = lab;
const SLOW = { timeout: TRANSITION };
const TAB = '/monitoring/modules/notes/undo';
/** It must survive both the page and the shell. */
const FILE = "it's <b> $HOME";

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const press = (page: Page, name: string) => button(page, name).click(SLOW);
const inDialog = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click(SLOW);
const closed = (page: Page) => expect(page.getByRole('dialog')).toBeHidden(SLOW);
const fileIn = (directory: string) => `"${directory}/${FILE.replace('$', '\\$')}"`;

async function history(page: Page) {
  const response = await page.request.get(`${node1.origin}/api/v1.0/modules/notes/point/list`);
  return (await response.json()) as {
    plan?: { node: string; keepHours: number };
    store?: { names: { name: string; point: string }[] };
  };
}

test('the history is turned on, and a point gets a name', async ({ page }) => {
  await node1.sh(`printf good >${fileIn(lab.replicated)}`);
  await openConsole(page, node1, TAB);
  await press(page, 'Turn on the history');
  await page.getByLabel('Largest size').fill('2');
  await page.getByLabel('Hours of history').fill('24');
  await review(page, 'undo-settings');
  await press(page, 'Save');
  await closed(page);
  await press(page, 'Create a named point');
  await page.getByLabel('Name', { exact: true }).fill('good');
  await press(page, 'Keep the point');
  await closed(page);
  expect(await history(page)).toMatchObject({
    plan: { node: 'node2', keepHours: 24 },
    store: { names: [{ name: 'good' }] },
  });
  await expect(page.getByRole('region', { name: 'Sources of earlier data' })).toContainText(
    'node2',
  );
});

test('a changed file is listed, and the shown command restores it to a directory', async ({
  page,
}) => {
  await node1.sh(`printf damaged >${fileIn(lab.replicated)}`);
  await node1.safekit('point', 'create', 'bad', '-m', 'notes');
  await openConsole(page, node1, TAB);
  await press(page, 'good');
  await expect(page.getByRole('checkbox', { name: FILE })).toBeVisible(SLOW);
  await press(page, 'Changes since then');
  await page.locator('[data-change=changed]').getByRole('checkbox', { name: FILE }).check(SLOW);
  const saved = page.waitForEvent('download');
  await page.getByRole('row', { name: FILE }).getByRole('button', { name: 'Download' }).click();
  expect(execFileSync('tar', ['-xOf', await (await saved).path()]).toString()).toBe('good');
  const target = `${lab.safevar}-old`;
  await page.getByLabel('Target directory').fill(target);
  await review(page, 'undo-changes');
  await node1.sh(`$SAFE/${await page.locator('code', { hasText: '--only' }).textContent()}`);
  expect(await node1.sh(`cat ${fileIn(target + lab.replicated)}`)).toBe('good');
  expect(await node1.sh(`cat ${fileIn(lab.replicated)}`)).toBe('damaged');
});

test('a Monitor sees the points, but no files and no actions', async ({ page }) => {
  await openConsole(page, node1, TAB, await lab.addUser('viewer', 'Monitor'));
  await press(page, 'good');
  await expect(page.getByRole('row', { name: 'good' })).toHaveAttribute('aria-current', 'true');
  await expect(
    page.getByRole('button', { name: /^(Files|Roll back|Create|Delete|Turn off)/ }),
  ).toHaveCount(0);
});

test('the console of the secondary rolls back to the exact point', async ({ page }) => {
  await openConsole(page, node1, TAB);
  const point = (await history(page)).store?.names.find(({ name }) => name === 'good')?.point;
  await openConsole(page, node2, TAB);
  await press(page, 'good');
  await press(page, 'Roll back the application');
  await expect(page.getByRole('dialog').getByRole('status')).toContainText(lab.replicated, SLOW);
  await page.getByLabel('to confirm').fill('notes');
  await review(page, 'undo-rollback');
  const request = page.waitForRequest('**/point/rollback');
  await press(page, 'Roll back notes');
  expect((await request).postDataJSON()).toEqual({ yes: true, point });
  await expect(page.getByRole('region', { name: 'Rollback' })).toContainText(
    'before-rollback-1',
    SLOW,
  );
  await node1.becomes('PRIM Ready');
  await node2.becomes('SECOND Ready');
  for (const node of [node1, node2]) {
    expect(await node.sh(`cat ${fileIn(lab.replicated)}`)).toBe('good');
  }
  await page.goto(node2.url(TAB, 'fr'));
  await press(page, 'before-rollback-1');
  await expect(page.getByRole('checkbox', { name: FILE })).toBeVisible(SLOW);
  await review(page, 'undo-french');
});

test('a named point is deleted, and the history is turned off', async ({ page }) => {
  await openConsole(page, node1, TAB);
  await press(page, 'Delete bad');
  await inDialog(page, 'Delete bad');
  await closed(page);
  expect((await history(page)).store?.names.map(({ name }) => name)).toEqual([
    'before-rollback-1',
    'good',
  ]);
  await press(page, 'Turn off the history');
  await inDialog(page, 'Turn off the history');
  await closed(page);
  expect((await history(page)).plan).toBeUndefined();
});
