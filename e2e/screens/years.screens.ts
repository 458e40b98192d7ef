import { expect } from '@playwright/test';
import { openFold } from '../plan.ts';
import { tour } from './tour.ts';

tour('years ahead', async ({ page, look }) => {
  await page.keyboard.press('Alt+c');
  const years = await openFold(page, 'Averages');
  await years.getByText('Break-even').waitFor();
  await look('years-before');
  await years.getByRole('button', { name: 'Simulate 1,000 years' }).click();
  await expect(years.getByRole('status')).toHaveText('Finished 1,000 years.', { timeout: 120_000 });
  await look('years-result');
});
