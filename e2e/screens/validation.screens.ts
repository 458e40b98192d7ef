import { test } from '@playwright/test';
import { longNames, manyMachines, powerLoss, sample, withOrders } from '../datacenters.ts';
import { tour } from './tour.ts';
import { PHONE } from './windows.ts';

tour('validation: reports', async ({ page, lab, look }) => {
  await lab.pause();
  await lab.show('Validation');
  await page.getByRole('article').waitFor();
  await look('validation');
  await lab.runFile(longNames(withOrders(manyMachines(), powerLoss('HVNODE02'))), 60_000);
  await lab.show('Validation');
  await page.getByRole('checkbox', { name: 'Show only findings' }).check();
  await look('validation-findings');
});

tour('validation: show me', async ({ page, lab, look }) => {
  await lab.pause();
  await lab.show('Validation');
  await page.getByRole('button', { name: 'Show me: Server Core' }).scrollIntoViewIfNeeded();
  await look('validation-practices');
  for (const [practice, name] of [
    ['Quorum configuration', 'quorum'],
    ['Ports for virtual machines', 'ports'],
    ['Latest updates', 'updates'],
  ]) {
    await page.getByRole('button', { name: `Show me: ${practice}` }).click();
    await page.getByRole('slider', { name: 'Time on both sides' }).fill('110000', { timeout: 30_000 });
    await look(`show-me-${name}`);
    await page.keyboard.press('Escape');
  }
});

tour('validation: practices in the console', async ({ page, lab, look }) => {
  const dialog = page.getByRole('dialog');
  await lab.pause();
  await lab.show('Storage');
  await lab.select('Storage', 'LUN-DC01');
  await lab.create();
  await dialog.getByLabel('Path').selectOption({ index: 2 });
  await look('lun-mount-point');
  await dialog.getByRole('button', { name: 'Create LUN' }).click();
  await lab.show('Library');
  await lab.act('New virtual machine…');
  await dialog.getByRole('button', { name: '4. Summary' }).click();
  await dialog.getByLabel('Mount as').selectOption({ index: 2 });
  await dialog.getByText('will be available').waitFor();
  await look('new-vm-mount-point');
  await dialog.getByRole('button', { name: 'Cancel' }).click();

  const sharing = { at: '1s', do: 'injectFault', fault: 'fileSharingOff', network: 'Cluster and CSV' };
  await lab.runFile(withOrders(sample('r2-shared-volumes'), sharing), 20_000);
  await lab.show('Overview');
  await look('file-sharing-off');
  await lab.runFile(sample('r2-shared-volumes'), 1_000);
  await lab.show('Storage');
  await lab.select('Storage', 'Volume1');
  await lab.actIn('More actions', 'Turn on maintenance…');
  await look('volume-maintenance-dialog');
  await dialog.getByRole('button', { name: 'Turn on maintenance for Volume1' }).click();
  await lab.advance(300_000);
  await look('volume-maintenance');
  await lab.show('Overview');
  await look('volume-maintenance-overview');
  await lab.show('Virtual Machines');
  await lab.select('Virtual Machines', 'R2-LNX01');
  await lab.openTab('Properties');
  await look('vm-integration');
});

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  tour('phone: show me', async ({ page, lab, look }) => {
    await lab.show('Validation');
    await look('phone-validation');
    await page.getByRole('button', { name: 'Show me: Separate ports' }).tap();
    await page.getByRole('slider', { name: 'Time on both sides' }).fill('60000', { timeout: 30_000 });
    await look('phone-show-me');
  });
});
