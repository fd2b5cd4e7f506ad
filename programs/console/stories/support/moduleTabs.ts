import { expect, type Page } from '@playwright/test';
import { review } from './review';

const GROUPS = {
  History: ['Timeline', 'Log', 'Application log'],
  Operation: ['Services', 'Resources', 'Information'],
  Data: ['Replication', 'Undo', 'Replica', 'Backups', 'Quarantine'],
  Readiness: ['Health check', 'Drill', 'What if'],
};

/** Opens a tab of a module's page, by way of its group. */
export async function openTab(page: Page, name: string) {
  const tabs = page.getByRole('navigation', { name: 'Pages of the module' });
  const link = (text: string) => tabs.getByRole('link', { name: text, exact: true });
  const [group = name] = Object.entries(GROUPS).find(([, each]) => each.includes(name)) ?? [];
  if (!(await link(group).getAttribute('aria-current'))) await link(group).click();
  await link(name).click();
}

/** Opens tabs of a module's page one by one, waits for the text of each, and reviews it. */
export async function reviewTabs(page: Page, name: string, texts: Record<string, string>) {
  for (const [tab, text] of Object.entries(texts)) {
    await openTab(page, tab);
    await expect(page.locator('.sk-module-tabs [aria-current]')).toHaveText(tab);
    await expect(page.locator('.sk-module-page')).toContainText(text);
    await review(page, `${name}-${tab.toLowerCase().replace(' ', '-')}`);
  }
}
