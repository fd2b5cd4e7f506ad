import { defineConfig } from '@playwright/test';
import stories from '../../playwright.config';

/** Runs the *.tool.ts files, which use a running lab and are not stories. */
export default defineConfig({
  ...stories,
  testDir: '.',
  testMatch: '*.tool.ts',
  outputDir: '../../target/tools',
});
