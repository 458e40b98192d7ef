/** LUNs are created, extended and deleted, and a virtual machine moves with its files. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';

test('given a cluster and a single host, when LUNs are made and a machine moves, then the console follows @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.runFile(sample('four-nodes-and-a-spare'), 1_000);
  const dialog = page.getByRole('dialog');
  const press = (name: string | RegExp) => dialog.getByRole('button', { name }).click();

  await test.step('a new LUN is refused at its field, then created and extended', async () => {
    await lab.show('Storage');
    await lab.create();
    await dialog.getByLabel('Name').fill('Larger');
    await dialog.getByLabel('Size').fill('9000');
    await page.keyboard.press('Enter');
    await expect(dialog.getByLabel('Size')).toHaveAccessibleDescription(
      /that no LUN uses, but 9000\sGB are needed/,
    );
    await dialog.getByLabel('Size').fill('20');
    await press('Create Larger');
    await lab.select('Storage', 'Larger');
    await lab.openTab('Properties');
    await expect(lab.details).toContainText('Available Storage');
    await lab.act(/^Extend/);
    await dialog.getByLabel('New size').fill('200');
    await press('Extend Larger to 200 GB');
    await expect(lab.row('Storage', 'Larger')).toContainText('200 GB');
  });

  await test.step('a machine is copied to it, and its old LUN is deleted', async () => {
    await lab.show('Virtual Machines');
    await lab.select('Virtual Machines', 'VM-WEB01');
    await lab.act(/^Migrate/);
    await dialog.getByRole('radio', { name: 'Another node' }).press('ArrowRight');
    await expect(dialog.getByRole('radio', { name: 'Another LUN' })).toBeFocused();
    await expect(dialog).toContainText(/VM-WEB01 will be unavailable for \d+\smin/);
    await press('Move to Larger');
    await dialog.waitFor({ state: 'hidden' });
    await expect(lab.actions.getByRole('button', { name: /^Migrate/ })).toBeFocused();
    await lab.advance(120_000);
    await expect(lab.details).toContainText(/Copying \d+\s%/);
    await lab.advance(1_800_000);
    await lab.show('Storage');
    await lab.select('Storage', 'Larger');
    await expect(lab.details).toContainText('VM-WEB01');
    await lab.select('Storage', 'LUN-WEB01');
    await lab.actIn('More actions', /^Delete/);
    await press('Delete LUN-WEB01');
    // Behind a dialog, no row is found at all.
    await dialog.waitFor({ state: 'hidden' });
    await expect(lab.row('Storage', 'LUN-WEB01')).toHaveCount(0);
  });

  await test.step('it moves to the single host over the SAN, across a reload', async () => {
    await lab.show('Virtual Machines');
    await lab.select('Virtual Machines', 'VM-WEB01');
    await lab.actIn('More actions', /^Move to a single host/);
    await expect(dialog).toContainText('It will no longer be highly available.');
    await press('Move to HVNODE05');
    await dialog.waitFor({ state: 'hidden' });
    await page.reload();
    await expect(lab.row('Virtual Machines', 'VM-WEB01')).toContainText('Migrating');
    await lab.advance(300_000);
    await expect(lab.row('Virtual Machines', 'VM-WEB01')).toContainText(/Running.*HVNODE05/);
  });
});
