/** An administrator enters a food wholesaler in Setup, with its machines in a spreadsheet, and it stays. */
import { expect, test } from '@playwright/test';
import { WHOLESALER_MACHINES } from '../../src/console/features/setup/testing/entering.ts';
import { Lab } from '../console.ts';
import { newDatacenter, pasteText, setupCell, toSetup, typeKeys } from '../new-datacenter.ts';
import { sample } from '../datacenters.ts';

test('given a company and its list of machines, when they are entered by keyboard, then they stay through a failure', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const setup = await toSetup(
    await newDatacenter(lab, { design: 'Hyper-V Replica', hosts: 3, version: '2022' }),
  );
  const next = () => setup.getByRole('button', { name: /^Next/ }).press('Enter');

  await test.step('the company, its sites and its hosts are typed over', async () => {
    await typeKeys(page, 'Food wholesaler\t180\tMon-Sat 5-22\tEUR\t');
    await setup.getByLabel(/^One US dollar/).click();
    await typeKeys(page, '0.9\t');
    await next();
    await typeKeys(page, 'Server room\nWarehouse\n\tHV1\nHV2\nHV3\nOLD\t\t\t128\t\t960\n');
    await expect(setupCell(setup, 'Storage', 'OLD-DISKS', 3)).toHaveText('960');
  });

  await test.step('a refused cell keeps its text, stops the saving, and is repaired', async () => {
    await next();
    await pasteText(page, WHOLESALER_MACHINES);
    await expect(setup.getByText('Pasted 14 rows in place of 20 assumed rows.')).toBeVisible();
    await typeKeys(page, '\t\t32768\n');
    await expect(setup.getByRole('alert')).toContainText('No host has 32,768 GB of memory.');
    await next();
    await setup.getByRole('button', { name: 'Save setup' }).press('Enter');
    await expect(setup.getByRole('combobox', { name: 'Memory, GB of DC1' })).toBeFocused();
    await page.keyboard.press('Control+Enter');
    await expect(setupCell(setup, 'Machines', 'DC1', 2)).toHaveText('32');
    await typeKeys(page, '4\n');
    await setup.getByRole('button', { name: /^They shut down/ }).press('Enter');
  });

  await test.step('services are added in the last row, and the forecast follows the selected one', async () => {
    await next();
    await setup.getByRole('button', { name: /^Remove \d+ assumed rows/ }).press('Enter');
    await typeKeys(
      page,
      'Picking\tSCAN and ERP and SQL\t70\t2400\t4\t\tOrder entry\tRDS1 or RDS2 and ERP and SQL\t\t\t8\t\tFiles\tFILE\t\t\t48\n',
    );
    await setupCell(setup, 'Services', 'Picking').click();
    await expect(
      setup.getByRole('heading', { name: /^If HV\d fails, Picking is back after about/ }),
    ).toBeVisible();
  });

  await test.step('Cancel asks first, and Save opens the datacenter', async () => {
    await setup.getByRole('button', { name: 'Cancel' }).press('Enter');
    await setup.getByRole('button', { name: 'Keep editing' }).press('Enter');
    await setup.getByRole('button', { name: 'Save setup' }).press('Enter');
    await expect(page.getByRole('heading', { level: 1, name: 'Food wholesaler' })).toBeVisible();
    await expect(lab.available).toContainText(/14\s*of\s14/);
  });

  await test.step('after a failure and a reload, Setup shows what was entered, and a new name reaches the services until Undo', async () => {
    await lab.pause();
    await lab.killNode('HV2');
    await page.reload();
    await lab.choose('File', /^Setup/);
    await expect(setup.getByRole('combobox', { name: 'Currency' })).toHaveValue('€');
    await setup.getByRole('tab', { name: /^Machines/ }).click();
    await expect(setup.getByRole('checkbox', { name: /^Replica of/, checked: true })).toHaveCount(4);
    await setupCell(setup, 'Machines', 'SCAN').click();
    await typeKeys(page, 'WMS');
    await setup.getByRole('button', { name: 'Save setup' }).click();
    await setup.waitFor({ state: 'hidden' });
    await lab.show('Services');
    await lab.select('Services', 'Picking');
    await page.getByRole('button', { name: 'Change service…' }).first().click();
    await expect(setupCell(setup, 'Services', 'Picking', 1)).toHaveText('WMS and ERP and SQL');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Undo', exact: true }).click();
    await lab.show('Virtual Machines');
    await expect(lab.row('Virtual Machines', 'SCAN')).toBeVisible();
  });

  await test.step('an entry that is not saved yet outlasts a datacenter that a script opens', async () => {
    await lab.choose('File', /^Setup/);
    await setup.getByRole('tab', { name: /^Machines/ }).click();
    await setupCell(setup, 'Machines', 'PBX').click();
    await typeKeys(page, 'PHONES\n');
    await lab.put('/datacenter', { scenario: sample('two-node') });
    await setup.getByText('Another datacenter was opened meanwhile.').waitFor();
    await setup.getByRole('button', { name: 'Save setup' }).click();
    await expect(lab.row('Virtual Machines', 'PHONES')).toBeVisible();
  });
});
