import { beginItem } from '../learn.ts';
import { tour } from './tour.ts';
import { PHONE, WINDOWS } from './windows.ts';

for (const [name, size] of [
  ['practice', WINDOWS.small],
  ['phone-practice', PHONE],
] as const)
  tour(`quorum practice: ${name}`, async ({ page, look }) => {
    await page.getByRole('button', { name: 'Learn', exact: true }).click();
    await beginItem(page, 'Quorum practice');
    await page.setViewportSize(size);
    const panel = page.getByRole('complementary', { name: 'Quorum practice' });
    await panel.getByRole('heading', { name: 'Predict' }).waitFor();
    await look(`${name}-predict`);
    await panel.getByRole('button', { name: 'It loses quorum.' }).click();
    await panel.getByRole('button', { name: 'Skip to the result' }).click();
    await panel.getByRole('button', { name: 'Next case' }).waitFor();
    await look(`${name}-result`);
  });
