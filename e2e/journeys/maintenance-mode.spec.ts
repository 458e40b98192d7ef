/** Work on a host: it is emptied first, and the console says beforehand what that means for whom. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';
import { menuOpened, pressTo } from '../keys.ts';

test('given nodes of 2008 and of R2, when they are emptied for maintenance, then the dialog said what happens to each machine @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/hosts');
  await lab.pause();

  await test.step('2008 saves everything, says so everywhere, and a key ends it', async () => {
    await lab.select('Hosts', 'HVNODE01');
    await lab.act('Start maintenance mode…');
    const dialog = page.getByRole('dialog', { name: 'Start maintenance mode on HVNODE01' });
    await expect(
      dialog.getByText(/^HVNODE01 is not a node of a cluster with 2008 R2 or later/),
    ).toBeVisible();
    await expect(dialog.getByRole('row', { name: /State is saved/ }).first()).toBeVisible();
    await dialog.getByRole('button', { name: 'Start maintenance mode' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(1_200_000);
    await expect.poll(() => lab.cell('Hosts', 'HVNODE01', 'Status')).toBe('In Maintenance Mode');
    await lab.show('Overview');
    await expect(page.getByRole('button', { name: /^HVNODE01, In Maintenance Mode/ })).toBeVisible();
    await expect(page.getByText('is in maintenance mode').first()).toBeVisible();
    await lab.show('Hosts');
    await lab.select('Hosts', 'HVNODE01');
    await page.keyboard.press('Shift+F10');
    await menuOpened(page);
    await pressTo(page, 'ArrowDown', ({ text }) => text === 'Stop maintenance mode');
    await page.keyboard.press('Enter');
    await expect.poll(() => lab.cell('Hosts', 'HVNODE01', 'Status')).toBe('OK');
  });

  await test.step('2008 evacuates and pauses a node, in a job that is canceled and restarted', async () => {
    await lab.select('Hosts', 'HVNODE02');
    await lab.act('Evacuate node…');
    const dialog = page.getByRole('dialog', { name: 'Evacuate HVNODE02' });
    await expect(dialog.getByRole('row', { name: /Quick migration to/ }).first()).toBeVisible();
    await dialog.getByRole('button', { name: 'Evacuate HVNODE02' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.show('Jobs');
    await lab.select('Jobs', 'Evacuate node');
    await lab.act('Cancel job');
    await expect(lab.row('Jobs', 'Evacuate node')).toContainText('Canceled');
    await lab.act('Restart job');
    await expect(lab.row('Jobs', 'Evacuate node').first()).toContainText('Running');
    await lab.show('Hosts');
    await lab.advance(1_200_000);
    await expect(lab.row('Hosts', 'HVNODE02')).toContainText('30 GB free');
    expect(await lab.cell('Hosts', 'HVNODE02', 'Status')).toBe('Node Paused');
  });

  await test.step('R2 moves its machines live to where the dialog said', async () => {
    await lab.runFile(sample('r2-shared-volumes'), 60_000);
    await lab.select('Hosts', 'R2NODE01');
    await lab.act('Start maintenance mode…');
    const dialog = page.getByRole('dialog', { name: 'Start maintenance mode on R2NODE01' });
    const told = dialog.getByRole('table', { name: 'Virtual machines running on R2NODE01' });
    await expect(
      told.getByRole('row', { name: /^R2-SQL01 Live migration to R2NODE03 .* 1\ss$/ }),
    ).toBeVisible();
    const leaving = await told.getByRole('row', { name: /Live migration to/ }).allInnerTexts();
    await dialog.getByRole('button', { name: 'Start maintenance mode' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(1_200_000);
    await expect.poll(() => lab.cell('Hosts', 'R2NODE01', 'Status')).toBe('In Maintenance Mode');
    await lab.show('Virtual Machines');
    for (const line of leaving) {
      const [, vm, to] = /^(\S+)\s+Live migration to (\S+)/.exec(line)!;
      expect(await lab.cell('Virtual Machines', vm, 'Host')).toBe(to);
      expect(await lab.cell('Virtual Machines', vm, 'Status')).toBe('Running');
    }
  });
});
