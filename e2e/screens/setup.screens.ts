import { test } from '@playwright/test';
import { WHOLESALER_MACHINES } from '../../src/console/features/setup/testing/entering.ts';
import { newDatacenter, pasteText, setupCell, toSetup, typeKeys } from '../new-datacenter.ts';
import { chooseInMenu } from '../phone.ts';
import { tour } from './tour.ts';
import { PHONE } from './windows.ts';

tour('setup: a company', async ({ page, lab, look }) => {
  await lab.pause();
  await lab.show('Jobs');
  const setup = await toSetup(
    await newDatacenter(lab, { design: 'Hyper-V Replica', hosts: 3, version: '2022' }),
  );
  const show = async (name: string) => {
    await setup.locator('.draft-preview[aria-busy=false]').waitFor();
    await look(`setup-${name}`);
  };
  const next = () => setup.getByRole('button', { name: /^Next/ }).click();
  await typeKeys(page, 'Food wholesaler\t180\tMon-Sat 5-22\tEUR\t');
  await setup.getByLabel(/^One US dollar/).click();
  await typeKeys(page, '0.9\t');
  await show('company');
  await next();
  await typeKeys(page, 'Server room\nWarehouse\n\tHV1\nHV2\nHV3\nOLD\t\t\t128\t\t960\t');
  await show('hosts');
  await next();
  await pasteText(page, WHOLESALER_MACHINES);
  await setupCell(setup, 'Machines', 'PRINT', 2).click();
  await typeKeys(page, '32768\t');
  await show('machines');
  await page.keyboard.press('Control+Enter');
  await next();
  await pasteText(
    page,
    'Service\tNeeds\tPeople\tRTO\nPicking\tSCAN and ERP and SQL\t70\t4\nOrder entry\tRDS1 or RDS2 and ERP\t35\t8\nFiles\tFILE\t\t48',
  );
  await show('services');
  await next();
  await show('protection');
  await setup.getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: /^Edit the file/ }).click();
  await setup.getByRole('textbox', { name: 'Datacenter file' }).press('Control+Home');
  await page.keyboard.press('End');
  await page.keyboard.insertText(' "ram": 1,');
  await setup.getByRole('button', { name: /^Line/ }).first().click();
  await show('file');
});

tour('setup: 400 machines', async ({ page, lab, look }) => {
  await lab.pause();
  await lab.show('Jobs');
  const setup = await toSetup(await newDatacenter(lab, { hosts: 20, machines: 400 }));
  await setup.getByRole('tab', { name: /^Machines/ }).click();
  await setupCell(setup, 'Machines', 'VM-DC01').click();
  await page.keyboard.press('Control+End');
  await page.keyboard.press('ArrowUp');
  await setup.locator('.draft-preview[aria-busy=false]').waitFor();
  await look('setup-large');
});

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  tour('phone: setup', async ({ page, look }) => {
    await chooseInMenu(page, 'File', 'Setup');
    const setup = page.getByRole('dialog', { name: 'Setup' });
    await setup.locator('.draft-preview[aria-busy=false]').waitFor();
    await look('phone-setup');
    await setup.getByRole('tab', { name: /^Machines/ }).tap();
    await setup.getByRole('button', { name: /^VM-DC02/ }).tap();
    await setup.getByLabel('Memory, GB').fill('4096');
    await page.keyboard.press('Enter');
    await setup.getByRole('button', { name: 'Use 4 GB' }).waitFor();
    await look('phone-setup-row');
  });
});
