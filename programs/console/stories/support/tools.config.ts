import { defineConfig } from '@playwright/test';
import stories from '../../playwright.config';

/** Runs the *.tool.ts files, which use a lab but are not stories. */
export default defineConfig({
  ...stories,
  testDir: '.',
  testMatch: '*.tool.ts',
  // Playwright empties it, so each suite of tests/run has its own.
  outputDir: `${process.env.REPORTS ?? '../../target'}/tools`,
});
