import { test } from '@playwright/test';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { showView } from '../phone.ts';
import { tour } from './tour.ts';
import { PHONE } from './windows.ts';

const mixed = sample('vmware-beside-hyper-v');

tour('vmware: a VirtualCenter server is added', async ({ page, lab, look }) => {
  await lab.pause();
  await lab.show('Hosts');
  await page.keyboard.press('Control+k');
  await lab.search.pressSequentially('add virtualcenter\n');
  await page.getByText('View Script').waitFor();
  await look('vmware-add');
  await page.getByRole('dialog').getByRole('button', { name: /^Add/ }).click();
  await lab.advance(120_000);
  await lab.select('Hosts', 'VC01-ESX1');
  await look('vmware-limited');
});

tour('vmware: VMotion and conversion', async ({ page, lab, look }) => {
  await lab.runFile(withOrders(mixed, { at: '1s', do: 'shutDownVm', vm: 'ESX-WEB' }), 60_000);
  await lab.show('Virtual Machines');
  await lab.select('Virtual Machines', 'ESX-SQL');
  await lab.act(/^Migrate/);
  await page.getByText('Convert it first').first().waitFor();
  await look('vmware-vmotion');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Migrate/ })
    .click();
  await lab.advance(10_000);
  await lab.select('Virtual Machines', 'ESX-WEB');
  await lab.actIn('More actions', /^Convert to Hyper-V/);
  await page.getByRole('radio', { name: /HVNODE01/ }).waitFor();
  await look('vmware-convert');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Convert/ })
    .click();
  await lab.advance(20_000);
  await look('vmware-converting');
});

tour('vmware: VMware HA', async ({ lab, look }) => {
  await lab.runFile(withOrders(mixed, powerLoss('ESX01')), 20_000);
  await look('vmware-ha');
  await lab.show('Overview');
  await look('vmware-map');
});

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  tour('vmware: on a phone', async ({ page, lab, look }) => {
    await lab.runFile(withOrders(mixed, powerLoss('ESX01')), 20_000);
    await look('phone-vmware-ha');
    await showView(page, 'Hosts');
    await look('phone-vmware-hosts');
  });
});
