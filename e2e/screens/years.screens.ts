import { expect } from '@playwright/test';
import { tour } from './tour.ts';

tour('years ahead', async ({ page, look }) => {
  await page.keyboard.press('Alt+c');
  const years = page.getByRole('region', { name: 'Years ahead' });
  await years.scrollIntoViewIfNeeded();
  await look('years-before');
  await years.getByRole('button', { name: 'Simulate 1,000 years' }).click();
  await expect(years.getByRole('status')).toHaveText('Finished 1,000 years.', { timeout: 120_000 });
  await years.evaluate((section) => section.scrollIntoView());
  await look('years-result');
});
