import { test } from '@playwright/test';
import { sample, withOrders } from '../datacenters.ts';
import { tour } from './tour.ts';
import { PHONE } from './windows.ts';

const spare = sample('four-nodes-and-a-spare');
const copy = { at: '1s', do: 'moveVm', vm: 'VM-WEB01', to: 'HVNODE05', transfer: 'network' };

tour('moves: the dialogs of a LUN', async ({ page, lab, look }) => {
  await lab.runFile(sample('r2-shared-volumes'), 1_000);
  await lab.show('Storage');
  await lab.select('Storage', 'Spare');
  for (const action of ['Extend', 'Present', 'Delete']) {
    await (action === 'Extend' ? lab.act(action) : lab.actIn('More actions', action));
    await page.getByRole('dialog').waitFor();
    await look(`lun-${action.toLowerCase()}`);
    await page.getByRole('button', { name: 'Cancel' }).click();
  }
  await lab.create();
  await page.getByLabel('Use as').selectOption('csv');
  await page.getByRole('textbox', { name: 'Size' }).fill('9000');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByRole('alert').waitFor();
  await look('lun-new');
});

tour('moves: a virtual machine with its files', async ({ page, lab, look }) => {
  await lab.runFile(spare, 1_000);
  await lab.show('Virtual Machines');
  await lab.select('Virtual Machines', 'VM-WEB01');
  await lab.act(/^Migrate/);
  for (const [scope, name] of Object.entries({ lun: 'Another LUN', host: /^A single host/ })) {
    await page.getByRole('radio', { name }).click();
    await page.getByText(/^VM-WEB01 will be unavailable for .* it is saved/).waitFor();
    await look(`move-to-${scope}`);
  }
  await page.getByRole('button', { name: 'Cancel' }).click();
  await lab.runFile(withOrders(spare, copy), 180_000);
  await lab.select('Virtual Machines', 'VM-WEB01');
  await look('move-copying');
  await lab.openTab('Why');
  await look('move-why');
  for (const view of ['Overview'] as const) {
    await lab.show(view);
    await look(`move-${view.toLowerCase()}`);
  }
  await lab.advance(370_000);
  await look('move-map-afterward');
});

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  tour('moves: on a phone', async ({ page, lab, look }) => {
    await lab.runFile(sample('one-server-and-a-cluster'), 1_000);
    await page.goto('./#/virtual-machines');
    await lab.row('Virtual Machines', 'OLD-WEB').tap({ position: { x: 4, y: 10 } });
    await page.getByRole('button', { name: /^Migrate/ }).tap();
    await page.getByText(/will be unavailable for/).waitFor();
    await look('phone-move');
    await page.getByRole('button', { name: 'Cancel' }).tap();
    await page.goto('./#/storage');
    await page.getByRole('button', { name: /^New LUN/ }).tap();
    await page.getByLabel('Present to').waitFor();
    await look('phone-new-lun');
  });
});
