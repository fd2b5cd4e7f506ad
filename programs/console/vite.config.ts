import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { markdown } from './build/markdown.ts';
import { precompress } from './build/precompress.ts';

export default defineConfig({
  // All URLs are relative, so that a reverse proxy can serve the console below any path.
  base: './',
  plugins: [react(), markdown(), precompress()],
  cacheDir: 'target/vite',
  build: {
    outDir: 'target/dist',
    // The content security policy allows no fonts or scripts in data: URLs.
    assetsInlineLimit: 0,
    // packaging/dist installs this file among the product's licences.
    license: { fileName: 'licenses.md' },
    reportCompressedSize: false,
    chunkSizeWarningLimit: 1000,
    // The first page loads one script and one style sheet instead of 80 small files, which
    // compress badly.
    rolldownOptions: {
      output: { codeSplitting: { groups: [{ name: 'main', tags: ['$initial'] }] } },
    },
  },
  test: { include: ['src/**/*.test.ts'], testTimeout: 120_000, hookTimeout: 120_000 },
});
