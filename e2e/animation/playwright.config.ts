/** `npm run e2e -- -c e2e/animation`: renews the pictures of the README and the manual, in the browser and server of the journeys. */
import type { PlaywrightTestConfig } from '@playwright/test';
import screens from '../screens/playwright.config.ts';

const { launchOptions } = screens.use;

export default {
  ...screens,
  testMatch: ['films.ts', 'scenes.ts'],
  use: {
    ...screens.use,
    colorScheme: 'light',
    // Plan and the reports play many failures before they are complete.
    actionTimeout: 120_000,
    // Colored fringes of letters would use up the palette, and show when a picture is scaled.
    launchOptions: { ...launchOptions, args: [...launchOptions!.args!, '--disable-lcd-text'] },
  },
} satisfies PlaywrightTestConfig;
