import { test } from '@playwright/test';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { tour } from './tour.ts';
import { PHONE } from './windows.ts';

const VIEW = 'Virtual Machines';
const vm = 'VM-LNX01';
const off = { at: '0s', do: 'turnOffVm', vm };
const stopped = withOrders(sample('reference'), off);
const TABS = [
  'General',
  'Processors and Memory',
  'Network',
  'Disks and DVD',
  'Integration Services',
  'Start and Stop',
];

tour('changing machines: properties', async ({ page, lab, look }) => {
  await lab.runFile(stopped, 10_000);
  await lab.show(VIEW);
  await lab.row(VIEW, vm).dblclick();
  const dialog = page.getByRole('dialog');
  for (const name of TABS) {
    await dialog.getByRole('tab', { name }).click();
    await look(`properties-${name.split(' ')[0].toLowerCase()}`);
  }
  await dialog.getByRole('tab', { name: 'Network' }).click();
  await dialog.getByLabel('MAC address', { exact: true }).fill('00-1D');
  await dialog.getByRole('button', { name: 'Add network adapter' }).click();
  await dialog.getByRole('button', { name: `Change ${vm}` }).click();
  await dialog.getByRole('alert').waitFor();
  await look('properties-refused');
});

tour('changing machines: a new MAC address, and Delete', async ({ page, lab, look }) => {
  const dynamic = { at: '5s', do: 'configureVm', vm, adapters: [{ macType: 'dynamic' }] };
  const start = { at: '6s', do: 'startVm', vm };
  const failover = { ...powerLoss('HVNODE04'), at: '3m' };
  await lab.runFile(withOrders(sample('reference'), off, dynamic, start, failover), 600_000);
  await page.locator('[data-next-step]').waitFor();
  await look('new-mac-overview');
  await lab.show(VIEW);
  await lab.select(VIEW, vm);
  await lab.act('Settings');
  await look('new-mac-settings');
  await page.keyboard.press('Escape');
  await lab.actIn(/^Power/, 'Turn off');
  await lab.advance(10_000);
  await lab.actIn('More actions', /^Delete/);
  await page.getByText(/will be deleted permanently/).waitFor();
  await look('delete');
  await page.getByRole('button', { name: `Delete ${vm}` }).click();
  await lab.show('Outages');
  await page.getByRole('gridcell', { name: vm, exact: true }).first().click();
  await look('deleted-outages');
});

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  tour('changing machines: on a phone', async ({ page, lab, look }) => {
    await lab.runFile(stopped, 10_000);
    await page.goto('./#/virtual-machines');
    await lab.row(VIEW, vm).tap({ position: { x: 4, y: 10 } });
    const open = async (menu: string, entry: RegExp) => {
      await page.getByRole('button', { name: menu }).tap();
      await page.getByRole('dialog').getByRole('button', { name: entry }).tap();
    };
    await open('Settings', /^Properties/);
    await page.getByRole('tab', { name: 'Network' }).tap();
    await look('phone-properties');
    await page.getByRole('dialog').getByRole('button', { name: 'Close', exact: true }).last().tap();
    await page.getByRole('button', { name: 'Actions', exact: true }).tap();
    await open('More actions', /^Delete/);
    await page.getByText(/will be deleted permanently/).waitFor();
    await look('phone-delete');
  });
});
