/** One amount on three screens, and the way from targets to a design. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { importWeak } from '../inventories.ts';
import { choosePreset, compared, expectWithinLimits, openQuestions } from '../plan.ts';
import { openReport } from '../report.ts';
import { Stage } from '../stage.ts';
import { weeklyStep } from '../weekly.ts';

test('given an outage, then its cost is the same everywhere, and targets lead to a design', async ({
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

  await test.step('a preset brings a recommendation; a target that nothing meets is eased, and undone', async () => {
    await lab.runFile(sample('reference'), 1_000);
    await lab.show('Cost');
    await expect(verdict).toHaveText('How long may your machines be down?');
    await choosePreset(page, 'Standard');
    await expectWithinLimits(page, 'the reference');
    await expect(page.getByText('Recommended')).toBeVisible();
    const target = page.getByLabel('Downtime allowed if a host or switch fails');
    await target.selectOption('Zero');
    await expect(verdict).toHaveText(/^No design survives .* without downtime/);
    await expect(page.getByText(/^Closest/)).toBeVisible();
    await expectWithinLimits(page, 'no design');
    await page.getByRole('button', { name: /^Allow/ }).click();
    await expect(page.getByText('Recommended')).toBeVisible();
    await page.keyboard.press('Control+z');
    await expect(target).toHaveValue('0');
    await choosePreset(page, 'Standard');
    await expect(page.getByText('Recommended')).toBeVisible();
  });

  await test.step('the keyboard reaches a cell, which plays its failure and leads to its assumed time', async () => {
    await page.getByLabel('Downtime allowed for patching').focus();
    for (const key of ['Tab', 'ArrowUp', 'ArrowUp', 'ArrowUp', 'Enter']) await page.keyboard.press(key);
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText(/down for about 9/);
    await dialog.getByRole('button', { name: 'Go to the end' }).click();
    await dialog.getByRole('button', { name: 'Change the assumed times' }).click();
    await page.getByLabel('Server failure, minutes to repair').fill('1200');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Conditions' }).click();
    await expect(page.locator('.design-result').first()).toContainText('~20');
    await compared(page);
  });

  await test.step('the design opens with the targets, the cost of an hour and its price, and outlasts a reload', async () => {
    const hour = page.getByLabel('Cost of a working hour');
    await hour.fill('20k');
    await page.keyboard.press('Enter');
    await expect(hour).toHaveValue('20,000');
    const price = await page.locator('[data-best] .design-price').innerText();
    await page.getByRole('button', { name: 'Use this design' }).click();
    await expect(verdict).toHaveText(/^Your .* the cheapest way/);
    await page.reload();
    await expect(page.locator('.design-price').last()).toHaveText(price);
    await expect(hour).toHaveValue('20,000');
  });

  await test.step('a phone shows the recommended design first', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(page.getByRole('article').first().getByText('Recommended')).toBeInViewport();
  });
});

test('given any kind of datacenter, then Cost fits one screen, with few words and controls @weekly', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await Lab.open(page, '#/cost');
  const expectFit = async (what: string) => {
    await page.getByText('How long may your machines be down?').waitFor();
    await compared(page);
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
  await lab.show('Cost');
  await expect(page.getByLabel('Already owned')).toBeChecked();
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
