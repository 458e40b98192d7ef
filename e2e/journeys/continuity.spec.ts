/** A director reads what each disaster does to each service, and the administrator buys the smallest fix. */
import { expect, test } from '@playwright/test';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { backToRisks, chooseFailure, openRunbook, riskCard, riskTable } from '../plan.ts';
import { expectPaper, readyReport } from '../report.ts';

test('given the wholesaler, when its smallest fix is built, then ransomware has the way back that it promised', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.openDatacenter('Food wholesaler');
  await lab.show('Risks');
  const afterAttack = riskTable(page)
    .getByRole('row', { name: /^Picking/ })
    .getByRole('cell')
    .last();
  await expect(afterAttack).toContainText('No copy');

  await test.step('the runbook keeps an owner and a number that are typed without a pause', async () => {
    await openRunbook(page, 'Fire');
    await page
      .getByRole('textbox', { name: /^Owner/ })
      .first()
      .fill('Night shift');
    await page.keyboard.press('Tab');
    await page.keyboard.type('555-0110');
    await page.keyboard.press('Enter');
    await expect
      .poll(() => lab.read<{ runbook?: object }>('/datacenter/setup').then(({ runbook }) => runbook))
      .toMatchObject({ contacts: [{ name: 'Night shift', phone: '555-0110' }] });
  });

  await test.step('Watch it plays the fire on a copy', async () => {
    await page.getByRole('button', { name: 'Watch it' }).click();
    await page.getByRole('button', { name: 'Go to the end' }).click();
    await page.getByRole('button', { name: 'Back to the runbook' }).click();
    await backToRisks(page);
  });

  await test.step('the fix shows its cell, and gives it once it is built', async () => {
    await chooseFailure(page, 'Ransomware');
    const promised = await riskCard(page).locator('.risks-change > :last-child').textContent();
    await riskCard(page).getByRole('button', { name: 'Open as an option' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'We built this' }).click();
    await page.getByRole('columnheader', { name: /^Earlier setup/ }).waitFor();
    await lab.show('Risks');
    await chooseFailure(page, 'Ransomware');
    await expect(riskTable(page).locator('td[data-chosen]', { hasText: promised! }).first()).toBeVisible();
    await expect(afterAttack).toHaveAttribute('title', /in real recoveries$/);
    expect(await lab.read('/datacenter/setup')).toMatchObject({
      runbook: { contacts: [{ phone: '555-0110' }] },
    });
  });
});

test('given the wholesaler, then its plan has six pages, and each beat of its talk fits a projector', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await Lab.open(page);
  await lab.openDatacenter('Food wholesaler');
  await lab.show('Risks');

  await test.step('the paper', async () => {
    await page.getByRole('button', { name: 'Report…' }).click();
    await readyReport(page);
    await expect(page.getByRole('article', { name: 'Continuity plan' })).toContainText('No copy');
    expect(await axeFindings(page)).toEqual([]);
    await expectPaper(page, 6);
    await page.keyboard.press('Escape');
  });
});
