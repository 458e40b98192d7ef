/** One amount on three screens, and the way from targets to an option that is built. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { importWeak } from '../inventories.ts';
import {
  bestTotal,
  choosePreset,
  compared,
  expectWithinLimits,
  openOption,
  openQuestions,
  optionTable,
} from '../plan.ts';
import { readFile } from 'node:fs/promises';
import { axeFindings } from '../axe.ts';
import { setupCell, typeKeys } from '../new-datacenter.ts';
import { openReport } from '../report.ts';
import { Stage } from '../stage.ts';
import { weeklyStep } from '../weekly.ts';

test('given an outage, then its cost is the same everywhere, and targets lead to an option that is priced, copied and built', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await Lab.open(page);
  const verdict = page.locator('.planning-headline').getByRole('heading');

  await weeklyStep('Overview, report and stage show one amount', async () => {
    await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02')), 46_000);
    const figure = page.locator('.overview-figures > div', { hasText: 'Downtime cost' });
    await expect(figure).toContainText(/now .* an hour/);
    await lab.advance(300_000);
    await expect(figure).toContainText('last incident');
    await expect(figure.locator('small')).toHaveAttribute('title', /^From [\d:]+ to [\d:]+$/);
    const amount = await figure.locator('b').textContent();
    await expect(page.getByRole('region', { name: 'What is happening' })).toContainText(amount!);
    await expect(await openReport(lab)).toContainText(`Cost so far${amount} `);
    await page.keyboard.press('Escape');
    const stage = await Stage.open(page);
    await expect(stage.screen).toContainText(`${amount} cost`);
    await stage.press('q');
  });

  await test.step('a preset brings a recommendation', async () => {
    await lab.runFile({ ...sample('two-node'), alreadyOwned: true }, 1_000);
    await lab.show('Options');
    await expect(verdict).toHaveText('How long may your services be down?');
    await choosePreset(page, 'Standard');
    await expectWithinLimits(page, 'two nodes');
    await expect(verdict).toContainText(await bestTotal(page).innerText());
    expect(await axeFindings(page)).toEqual([]);
  });

  await weeklyStep('a cell plays its failure', async () => {
    await optionTable(page).locator('[data-playable]').first().click();
    await page.getByRole('dialog').getByRole('button', { name: 'Go to the end' }).click();
    await page.keyboard.press('Escape');
  });

  await test.step('a typed price changes the total and the CSV', async () => {
    const before = await bestTotal(page).innerText();
    const bill = await openOption(page, 'All targets');
    await bill.getByLabel('Unit price: Rack unit').fill('1k');
    await page.keyboard.press('Enter');
    await expect(bestTotal(page)).not.toHaveText(before);
    await expect(bill.getByLabel('Unit price: Rack unit')).toBeFocused();
    expect(await axeFindings(page)).toEqual([]);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      bill.getByRole('button', { name: 'Save as CSV' }).click(),
    ]);
    expect(await readFile(await download.path(), 'utf8')).toMatch(/Rack unit,\d+,1000,/);
  });

  const columns = optionTable(page).locator('.option-name');
  await test.step('an edited copy is a further column, which leaves today as it is and outlasts a reload', async () => {
    await page.getByRole('button', { name: 'Edit a copy' }).click();
    const setup = page.getByRole('dialog', { name: 'Option', exact: true });
    await setupCell(setup, 'Hosts', 'NODE1', 3).click();
    await typeKeys(page, '64\t');
    await setup.getByRole('button', { name: 'Save option' }).click();
    await page
      .getByRole('dialog', { name: 'Copy of All targets', exact: true })
      .getByText(/^Add \d+\sGB to NODE1/)
      .waitFor();
    await page.keyboard.press('Escape');
    await page.reload();
    await expect(columns.last()).toHaveText('Copy of All targets');
    await compared(page);
  });

  await test.step('We built this makes it today’s setup, and Undo takes that back', async () => {
    const before = await columns.allInnerTexts();
    await (
      await openOption(page, 'Copy of All targets')
    )
      .getByRole('button', { name: 'We built this' })
      .click();
    await expect(verdict).toHaveText('Today’s setup meets all targets.');
    await expect(optionTable(page).getByRole('columnheader', { name: /^Earlier setup/ })).toBeVisible();
    await page.keyboard.press('Control+z');
    await expect(verdict).toHaveText(/^Meeting all targets costs/);
    await expect(columns).toHaveText(before);
  });

  await weeklyStep('Try it opens the option in the console, and Undo leads back', async () => {
    await (await openOption(page, 'All targets')).getByRole('button', { name: 'Try it' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText(': All targets');
    await page.keyboard.press('Control+z');
    await expect(page.getByRole('heading', { level: 1 })).not.toContainText(': All targets');
    await lab.show('Options');
  });

  await test.step('a phone shows the recommended option first', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(page.locator('.option-cards > section').first().getByText('Recommended')).toBeInViewport();
  });
});

test('given any kind of datacenter, then Options fits one screen, with few words and controls @weekly', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await Lab.open(page, '#/cost');
  const expectFit = async (what: string) => {
    await page.getByText('How long may your services be down?').waitFor();
    await expectWithinLimits(page, `${what} without targets`);
    await choosePreset(page, 'Standard');
    await expectWithinLimits(page, what);
  };
  await expectFit('the reference');
  const others = [
    'two-node',
    'hyperconverged',
    'vmware-beside-hyper-v',
    'replica',
    'four-in-two-sites',
  ] as const;
  for (const name of others) {
    await lab.runFile(sample(name), 1_000);
    await expectFit(name);
  }
  await importWeak(lab);
  await lab.show('Options');
  await expectFit('an import');

  await test.step('an answer by keyboard keeps the focus, outlasts a reload, and is one Undo', async () => {
    const text = await openQuestions(page).first().locator('b').first().innerText();
    await openQuestions(page).first().getByRole('button').first().focus();
    await page.keyboard.press('Enter');
    await page.getByRole('progressbar').first().waitFor();
    await compared(page);
    await expect(page.locator('.cost-question').first()).toBeFocused();
    await expect(openQuestions(page).filter({ hasText: text })).toBeHidden();
    await page.reload();
    await compared(page);
    await expect(openQuestions(page).filter({ hasText: text })).toBeHidden();
    await page.keyboard.press('Control+z');
    await expect(openQuestions(page).filter({ hasText: text })).toBeVisible();
  });
});
