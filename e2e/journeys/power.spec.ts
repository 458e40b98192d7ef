/** What hosts draw: an idle one of R2 parks its processors, until its power plan forbids it. */
import { expect, test, type Page } from '@playwright/test';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';

const property = (page: Page, name: string) =>
  page.getByRole('region', { name: 'Details' }).locator('dt', { hasText: name }).locator('+ dd');

test('given a node of R2, when it has been evacuated, then it parks its processors; with High performance it does not @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.runFile(sample('r2-shared-volumes'), 1_000);
  await lab.show('Hosts');
  await lab.select('Hosts', 'R2NODE01');
  await lab.openTab('Properties');
  const draws = property(page, 'Power consumption');
  await expect(draws).toHaveText(/^\d+ W$/);
  const busy = Number.parseInt(await draws.innerText(), 10);
  await lab.act('Evacuate node…');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Evacuate R2NODE01' }).click();
  await dialog.waitFor({ state: 'hidden' });
  await lab.advance(600_000);
  await expect(lab.row('Hosts', 'R2NODE01').locator('[data-id]')).toHaveCount(0);
  await expect(property(page, 'Parked')).toHaveText('14 of 16');
  const idle = Number.parseInt(await draws.innerText(), 10);
  expect(idle).toBeLessThan(busy);
  await lab.actIn(/^Power/, 'Change power plan…');
  await lab.form.getByRole('combobox', { name: 'Power plan' }).selectOption('High performance');
  await page.locator('[type=submit]').click();
  await lab.form.waitFor({ state: 'hidden' });
  await expect(property(page, 'Parked')).toHaveText('0 of 16');
  expect(Number.parseInt(await draws.innerText(), 10)).toBeGreaterThan(idle);
});
