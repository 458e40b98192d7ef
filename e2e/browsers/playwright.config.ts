/** `npm run e2e:browsers`. Playwright only runs the tests: it cannot control the browsers of a distribution. */
import { defineConfig } from '@playwright/test';

export default defineConfig({
  outputDir: '../../test-results/browsers',
  // Both browsers use the same ports.
  workers: 1,
  retries: 0,
  forbidOnly: Boolean(process.env.CI),
  // Limits for what never ends or appears, not for how fast it is: the machine may have other things to do.
  timeout: 540_000,
  expect: { timeout: 180_000 },
  reporter: 'list',
});
