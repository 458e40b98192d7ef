import { test } from '@playwright/test';
import { tour, type Tour } from './tour.ts';
import { PHONE } from './windows.ts';

const walk =
  (name: string) =>
  async ({ page, look }: Tour) => {
    await page.goto('./manual/');
    await look(`${name}-index`);
    await page.goto('./manual/rules/nodes.html');
    await look(`${name}-rules`);
    await page.goto('./manual/hosts.html');
    await look(`${name}-picture`);
    await page.goto('./manual/api.html');
    await page.getByRole('searchbox').fill('witness');
    await page.getByRole('search').getByRole('link').first().waitFor();
    await look(`${name}-search`);
  };

tour('manual: index, rules and search', walk('manual'));

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });
  tour('manual: on a phone', walk('phone-manual'));
});
