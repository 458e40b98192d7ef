/** From the page Risks to a failure on the Map, its remedy in Compare, and a file without names. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';
import { importWeak } from '../inventories.ts';
import { analyzed, chooseFailure, expectWithinLimits, openFold, riskCard, riskTable } from '../plan.ts';
import { weeklyCases, weeklyStep } from '../weekly.ts';

test('given an imported datacenter, when its risks are watched and it is sent, then it stays as it was @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.runFile({ ...sample('reference'), assumptions: [{ topic: 'hardware' }] }, 1_000);
  const hash = await lab.hash();
  await lab.show('Risks');
  const dialog = page.getByRole('dialog');
  await analyzed(page);
  await expect(page.locator('.planning-headline')).toContainText(
    'HVCLUSTER01 survives the loss of any one host',
  );
  await openFold(page, /^All/);

  await test.step('a failure plays on the Map, and Escape leads back to its row', async () => {
    const row = page.getByRole('button', { name: 'Watch it: Loss of HVNODE02', exact: true });
    await row.click();
    await expect(dialog.getByText(/^HVNODE02 lost power/)).toBeVisible();
    await dialog.getByRole('button', { name: 'Go to the end' }).click();
    await expect(dialog.getByRole('heading', { name: /available again/ })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(row).toBeFocused();
  });

  await test.step('Compare shows a tested change', async () => {
    await page
      .getByRole('button', { name: /^Compare the change/ })
      .first()
      .click();
    await expect(dialog.getByRole('status', { name: 'Result' })).toContainText(
      '16 virtual machines are available instead of staying down.',
    );
    await page.keyboard.press('Escape');
  });

  await test.step('the question about names lies above the report, and Escape closes it alone', async () => {
    await lab.choose('File', /^Report/);
    const copy = page
      .getByRole('dialog', { name: 'Report' })
      .getByRole('button', { name: 'Copy replay link' });
    await dialog.getByText('The report is ready.').waitFor({ state: 'attached' });
    await copy.click();
    await expect(page.getByLabel('Replace all names with neutral ones')).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(copy).toBeFocused();
    await dialog.getByRole('button', { name: 'Close' }).click();
  });

  await test.step('Save does not ask, and the file has the names', async () => {
    const [file] = await Promise.all([page.waitForEvent('download'), lab.choose('File', /^Save…/)]);
    expect(gunzipSync(readFileSync(await file.path())).toString()).toMatch(/HVNODE/);
  });

  await test.step('Share asks, and the file has no names', async () => {
    await lab.choose('File', /^Share/);
    await dialog.getByLabel('A saved datacenter').check();
    const download = page.waitForEvent('download');
    await dialog.getByRole('button', { name: 'Save with neutral names' }).click();
    const file = await download;
    const content = gunzipSync(readFileSync(await file.path())).toString();
    expect(content).toContain('HOST04');
    expect(file.suggestedFilename() + content).not.toMatch(/HVNODE|VM-SQL|Dell/i);
    expect(await lab.hash()).toBe(hash);
  });
});

test('given each kind of design, then Risks stays within its limits, and a fix is chosen by keys and applied', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await Lab.open(page);
  const card = riskCard(page);
  const heading = (name: string) => riskTable(page).getByRole('button', { name, exact: true });
  const chosenCells = riskTable(page).locator('td[data-chosen]');
  const expectReadable = async (what: string) => {
    await analyzed(page);
    await expectWithinLimits(page, what);
  };
  const others = ['hyperconverged', 'replica', 'vmware-beside-hyper-v', 'four-in-two-sites'] as const;
  for (const name of [...weeklyCases(others), 'reference'] as const) {
    await lab.show('Overview');
    await lab.runFile(sample(name), 1_000);
    await lab.show('Risks');
    await expectReadable(name);
  }
  expect(await axeFindings(page)).toEqual([]);

  await test.step('keys choose a failure, and a part of the picture', async () => {
    await heading('Host or switch').focus();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect(card.getByRole('heading').first()).toContainText('MD3000i fails');
    await card.getByRole('button').first().focus();
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
    await expect(card.getByRole('heading').first()).toHaveText(/controller A of MD3000i fails/i);
  });

  await test.step('the second switch gives the time that its card promised', async () => {
    await chooseFailure(page, 'Host or switch');
    await expect(card).toContainText(/\$[\d,]+/);
    const promised = await card.locator('.risks-change > :last-child').textContent();
    await card.getByRole('button', { name: 'Open as an option' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'We built this' }).click();
    await page.getByRole('columnheader', { name: /^Earlier setup/ }).waitFor();
    await lab.show('Risks');
    await analyzed(page);
    await chooseFailure(page, 'Host or switch');
    await expect(chosenCells.filter({ hasText: '~' })).toHaveCount(0);
    expect(promised).not.toContain('~');
  });

  await weeklyStep('a host that is down is left to All failures', async () => {
    await lab.show('Overview');
    await lab.runFile(
      {
        ...sample('reference'),
        orders: [{ at: '1s', do: 'injectFault', fault: 'nodePowerLoss', host: 'HVNODE02' }],
      },
      1_200_000,
    );
    await lab.show('Risks');
    await expectReadable('a host that is down');
    await page.getByRole('button', { name: 'See All failures' }).click();
    await expect(page.getByText(/^HVNODE02 is already down\./)).toBeVisible();
  });

  await weeklyStep('a preset in the dialog judges the table', async () => {
    await lab.show('Overview');
    await lab.runFile(sample('hyperconverged'), 1_000);
    await lab.show('Risks');
    await page.getByRole('button', { name: 'Targets…' }).click();
    await page.getByRole('group', { name: 'Presets' }).getByRole('button', { name: 'Critical' }).click();
    await page.keyboard.press('Escape');
    await chooseFailure(page, 'Fire');
    await expect(riskTable(page).locator('td.risk-allowed').first()).toHaveText(/^1\sh$/);
    await expectReadable('a pool with targets');
  });

  await weeklyStep('an import', async () => {
    await lab.show('Overview');
    await importWeak(lab);
    await expectReadable('an import');
    await expect(await openFold(page, 'Checked and assumed')).toContainText(
      /Prod on Hyper-V does not survive/,
    );
  });
});
