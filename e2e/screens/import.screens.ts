import { test } from '@playwright/test';
import { MEASURED, send, VINFO } from '../inventories.ts';
import { tour, type Tour } from './tour.ts';
import { PHONE } from './windows.ts';

const walk =
  (prefix: string) =>
  async ({ page, lab, look }: Tour) => {
    await lab.find('Import');
    await page.getByText('No export at hand?').waitFor();
    await look(`${prefix}-start`);
    await send(page, 'paste', VINFO);
    await page.getByLabel('Host memory').waitFor();
    await look(`${prefix}-review`);
    await page.getByRole('button', { name: 'Remove Pasted text' }).click();
    await send(page, 'paste', MEASURED);
    await page.getByText('Columns and units.').click();
    await page.getByText('Assess these servers instead').waitFor();
    await look(`${prefix}-list`);
  };

tour('import: start and review', walk('import'));

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });
  tour('phone: import', walk('phone-import'));
});
