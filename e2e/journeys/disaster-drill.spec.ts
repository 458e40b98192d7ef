/** A new colleague practices a runbook on the open datacenter. */
import { expect, test } from '@playwright/test';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { debriefOf } from '../debrief.ts';
import { chooseInPanel, finishDrill, takeTicket } from '../drills.ts';
import { backToRisks, openRunbook } from '../plan.ts';

test('given the wholesaler, when its storage is recovered in a worse order, then the debrief names the step, and the datacenter returns', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.openDatacenter('Food wholesaler');
  await lab.show('Risks');
  const practice = page.getByRole('button', { name: 'Practice it' });
  const panel = page.getByRole('complementary', { name: 'SAN is destroyed' });

  const log = panel.getByRole('group', { name: 'Log' }).getByRole('listitem');
  /** Waits for the log, because the menu changes with each step. */
  const take = async (...path: (string | RegExp)[]) => {
    await log.first().waitFor();
    const before = await log.count();
    await chooseInPanel(panel, 'Recovery', ...path);
    await expect.poll(() => log.count()).toBeGreaterThan(before);
  };

  await test.step('a failure without a way back offers no drill', async () => {
    await openRunbook(page, 'Ransomware');
    await expect(page.getByText('No way back, so nothing to practice')).toBeVisible();
    await expect(practice).toBeHidden();
    await backToRisks(page);
  });

  await test.step('the ticket has the targets, and the runbook can be read', async () => {
    await openRunbook(page, 'Storage destroyed');
    await practice.click();
    await expect(panel).toContainText('Picking within 4 h');
    await takeTicket(panel);
    await panel.getByRole('button', { name: 'Runbook' }).click();
    await expect(page.getByRole('dialog', { name: 'Runbook' })).toContainText('Restore RDS1, then FILE');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('button', { name: 'Start the recovery' })).toBeHidden();
  });

  await test.step('the steps survive a reload, and Skip passes two days', async () => {
    await take('Order new hardware');
    for (const vm of ['DC1', 'SQL', 'ERP', 'SCAN']) await take('Fail over', vm);
    await take('Restore from backup', 'FILE');
    await page.reload();
    await take('Restore from backup', 'RDS1');
    await take('Restore from backup', /^All/);
    await expect(async () => {
      await panel.getByRole('button', { name: /^Skip/ }).click({ timeout: 1_000 });
      expect((await lab.read<{ at: number }>('/time')).at).toBeGreaterThan(48 * 3_600_000);
    }).toPass();
    await expect(page.getByText(/^Day 3 of/)).toBeVisible();
    await finishDrill(panel);
  });

  await test.step('the debrief compares with the runbook', async () => {
    const debrief = debriefOf(page);
    await expect(debrief.getByRole('heading', { name: 'You restored FILE before RDS1.' })).toBeVisible();
    await expect(debrief).toContainText(/Order entry is back 5(\.\d)?\sh later/);
    expect(await axeFindings(page)).toEqual([]);
    await debrief.getByRole('button', { name: 'Back to your datacenter' }).click();
    await expect(practice).toBeVisible();
  });
});
