/** `npm run e2e -- -c e2e/one-file`: the features of the app in `dist/failover-lab.html`. */
import { defineConfig } from '@playwright/test';
import journeys from '../../playwright.config.ts';

export default defineConfig({
  ...journeys,
  testDir: '.',
  outputDir: '../../test-results/one-file',
  reporter: 'list',
});
