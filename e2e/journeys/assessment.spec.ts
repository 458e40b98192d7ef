/** From a table of physical servers to a running datacenter, and a company that grows. */
import { expect, test } from '@playwright/test';
import { SAMPLE_TABLE } from '../../src/plan/assessment/worker/sample.ts';
import { workbookOf } from '../../src/lib/tables/testing/written.ts';
import { Lab } from '../console.ts';
import { send } from '../inventories.ts';
import { weeklyStep } from '../weekly.ts';

test('given physical servers, then they become a datacenter, and customers add to the load of another', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/assessment');
  const verdict = page.getByRole('article').getByRole('heading').first();

  await test.step('pasted cells are read, and a unit can be corrected', async () => {
    await page.getByText('Drop a CSV file').waitFor();
    await send(page, 'paste', 'Server\tCPUs\tRAM\tAvg CPU\nA\t2\t400\t5\nB\t2\t400\t7');
    await expect(verdict).toHaveText(
      'None of the 2 servers can become a virtual machine on Windows Server 2008.',
    );
    await page.getByText('Columns and units.').click();
    await page.getByLabel('Unit of Memory', { exact: true }).selectOption('MB');
    await expect(verdict).toContainText('2 of 2 servers');
  });

  await test.step('a dropped file that cannot be read changes nothing', async () => {
    await send(page, 'drop', 'Name,Cores\nA,"2');
    await expect(page.getByRole('alert').filter({ hasText: 'dropped.csv' })).toContainText('Row 2, column B');
    await expect(verdict).toContainText('2 of 2 servers');
  });

  await test.step('a large workbook is read under the content policy, and survives a reload', async () => {
    const rows = SAMPLE_TABLE.split('\n').map((line) => line.split(','));
    // A library would inflate a sheet of this size in a worker from a blob: address.
    const Notes = Array.from({ length: 9_000 }, (_, i) => [`Note ${(i * i * 7_919).toString(36)}`]);
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'Choose a table…' }).first().click();
    const buffer = Buffer.from(workbookOf({ Notes, Servers: rows }));
    await (await chooser).setFiles({ name: 'servers.xlsx', mimeType: 'application/zip', buffer });
    await expect(verdict).toHaveText('17 of 20 servers can become virtual machines on 3 hosts.');
    await page.reload();
    await expect(verdict).toContainText('17 of 20 servers');
  });

  await weeklyStep('a price can be changed, and survives a reload', async () => {
    const price = page.getByRole('region', { name: 'Price' });
    const hardware = price.getByRole('row', { name: /^Hardware/ });
    await expect(hardware).toContainText('$68,000');
    await price.getByText('Figures and their sources').click();
    const field = price.getByLabel('Server for one workload');
    await field.fill('much');
    await field.press('Enter');
    await expect(price).toContainText('The result still uses 4,000.');
    await field.fill('6k');
    await field.press('Enter');
    await expect(hardware).toContainText('$102,000');
    await expect(field).toBeFocused();
    await page.reload();
    await expect(hardware).toContainText('$102,000');
  });

  await test.step('the datacenter runs', async () => {
    await page.getByRole('button', { name: 'Create this datacenter' }).click();
    await expect(page).toHaveURL(/overview/);
    await expect(page.getByText('17 of 17').first()).toBeVisible();
  });

  await weeklyStep('the number of customers is kept', async () => {
    await lab.openDatacenter('A software company expects to triple');
    await lab.show('Services');
    const growth = page.getByRole('region', { name: 'Growth' });
    await expect(growth).toContainText('With 2,400, the busiest hour needs');
    await growth.getByRole('slider').press('End');
    await expect(growth).toContainText('With 28,800, the busiest hour needs');
    await expect(page.getByRole('row', { name: /^Scheduling site/ })).toContainText('Degraded');
    await page.reload();
    await expect(growth.getByRole('slider')).toHaveValue('28800');
  });
});
