import { openProposal } from '../report.ts';
import { test } from '@playwright/test';
import { manyMachines } from '../datacenters.ts';
import { importWeak } from '../inventories.ts';
import { chooseMore, choosePreset, openOption, closeFold, openFold } from '../plan.ts';
import { tour, type Tour } from './tour.ts';
import { PHONE } from './windows.ts';

tour('options: the page, a bill, the proposal and the figures', async ({ page, lab, look }) => {
  await lab.pause();
  await lab.show('Options');
  await look('options-no-targets');
  await choosePreset(page, 'Standard');
  await look('options');
  await openOption(page, 'All targets');
  await look('options-bill');
  await page.keyboard.press('Escape');
  await openProposal(page);
  await look('options-proposal');
  await page.keyboard.press('Escape');
  for (const fold of [/^What stays/, /conditions?$/i, /^Averages/]) {
    await openFold(page, fold);
    if (fold.test('Averages')) await page.getByText('Break-even').waitFor();
    await look(`options-${fold.source.replaceAll(/\W/g, '').toLowerCase()}`);
  }
  await closeFold(page);
  await chooseMore(page, 'Change all figures…');
  await page.getByRole('dialog').getByLabel('Online sales per day').fill('48.000');
  await page.keyboard.press('Enter');
  await look('options-figures');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await lab.runFile(manyMachines(), 1_000);
  await page.getByText('How long may').waitFor();
  await choosePreset(page, 'Critical');
  await look('options-many');
});

const questions =
  (prefix: string) =>
  async ({ page, lab, look }: Tour) => {
    await importWeak(lab);
    await page.getByRole('link', { name: 'Options', exact: true }).click();
    await choosePreset(page, 'Standard');
    await look(`${prefix}-questions`);
    await openFold(page, /conditions?$/i);
    await look(`${prefix}-facts`);
  };

tour('options: the questions of an import', questions('options'));

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });
  tour('phone: the questions of Options', questions('phone-options'));
});
