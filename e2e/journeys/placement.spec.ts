/** Load in the list and in charts, and the stars that follow from it. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { sample, withOrders } from '../datacenters.ts';
import { menuOpened } from '../keys.ts';

const VIEW = 'Virtual Machines';

test('given a surge of load, then the list and the chart show it, and the stars lead to a node @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  const surge = { at: '5m', do: 'injectFault', fault: 'cpuSurge', vm: 'VM-EX01' };
  await lab.runFile(withOrders(sample('reference'), surge), 600_000);

  await test.step('the busiest virtual machine comes first', async () => {
    await lab.grid(VIEW).getByRole('columnheader', { name: 'CPU' }).click();
    await expect(lab.grid(VIEW).getByRole('row').nth(1)).toContainText(/VM-EX01.*100 %/);
    await lab.select(VIEW, 'VM-EX01');
    await lab.openTab('Performance');
    await expect(lab.details.getByRole('figure', { name: 'CPU' })).toContainText('highest: 100 %');
  });

  await test.step('the menu rates the nodes, and the dialog explains the rating', async () => {
    await lab.row(VIEW, 'VM-EX01').click({ button: 'right' });
    await menuOpened(page);
    await page.getByRole('menuitem', { name: 'Migrate', exact: true }).press('ArrowRight');
    // HVNODE02 has the most free memory.
    await expect(page.getByRole('menuitem', { name: /of 5 stars/ }).first()).toHaveText('HVNODE02');
    await page.getByRole('menuitem', { name: /^HVNODE02/ }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('Rating explanation').click();
    await expect(dialog.getByText(/^HVNODE02 scores \d\.\d\d of 5/)).toBeVisible();
    await dialog.getByRole('combobox', { name: 'Rate hosts for' }).selectOption('Resource maximization');
    await dialog.getByRole('button', { name: /^Migrate to HVNODE0[34]$/ }).click();
    await dialog.waitFor({ state: 'hidden' });
  });

  await test.step('the chart of a year knows where it ran', async () => {
    await lab.advance(600_000);
    await lab.details.getByRole('button', { name: 'Year' }).click();
    await expect(lab.details).toContainText(
      /VM-EX01 was on HVNODE01 from Nov 3, 08:00:00; not running .*; on HVNODE0[34]/,
    );
  });
});
