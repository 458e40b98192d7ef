import { test } from '@playwright/test';
import { showView } from '../phone.ts';
import { tour } from './tour.ts';
import { PHONE } from './windows.ts';

tour('library: items, the wizard and a clone', async ({ page, lab, look }) => {
  const dialog = page.getByRole('dialog');
  const press = (name: string | RegExp) => dialog.getByRole('button', { name, exact: true }).click();
  await lab.pause();
  await lab.show('Library');
  await lab.details.getByRole('heading', { name: 'Content' }).waitFor();
  await look('library');
  await lab.openTab('Supported Guests');
  await look('library-guests');
  await lab.act('New virtual machine…');
  await dialog.getByRole('textbox', { name: 'Name' }).waitFor();
  await look('new-vm-source');
  await press('Next');
  await dialog.getByRole('textbox', { name: 'Memory' }).fill('60000');
  await dialog.getByRole('alert').waitFor();
  await look('new-vm-hardware-refused');
  await dialog.getByRole('textbox', { name: 'Memory' }).fill('2048');
  await press('Next');
  await dialog.getByRole('radio', { name: /^HVNODE/, checked: true }).waitFor();
  await look('new-vm-host');
  await press('Next');
  await dialog.getByText('will be available').waitFor();
  await look('new-vm-summary');
  await press('Create VM-NEW01');
  await lab.advance(30_000);
  await page.getByRole('button', { name: 'Show VM-NEW01' }).click();
  await lab.details.getByRole('heading', { name: 'VM-NEW01' }).waitFor();
  await look('new-vm-copying');
  await lab.show('Overview');
  await look('new-vm-map');
  await lab.show('Overview');
  await look('new-vm-overview');
  await lab.show('Virtual Machines');
  await lab.select('Virtual Machines', 'VM-DC01');
  await lab.actIn('More actions', /^Clone/);
  await dialog.getByText('will be created').waitFor();
  await look('clone');
});

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  tour('phone: library and the wizard', async ({ page, look }) => {
    const dialog = page.getByRole('dialog', { name: 'New virtual machine' });
    await showView(page, 'Library');
    await look('phone-library');
    await page.getByRole('row', { name: /^Windows Server 2003/ }).tap();
    await page.getByRole('button', { name: 'Use template…' }).tap();
    await dialog.getByRole('textbox', { name: 'Name' }).waitFor();
    await look('phone-new-vm-source');
    await dialog.getByRole('button', { name: '3. Host' }).tap();
    await dialog.getByRole('radio', { checked: true }).waitFor();
    await look('phone-new-vm-host');
    await dialog.getByRole('button', { name: 'Next' }).tap();
    await dialog.getByText('will be available').waitFor();
    await look('phone-new-vm-summary');
  });
});
