/** A machine that serves its users gets a second disk, and loses it again. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';

test('given a machine of 2008 R2 that runs, when a disk is added, then it is written, attached and shown @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.runFile(sample('r2-shared-volumes'), 1_000);
  await lab.show('Virtual Machines');
  await lab.select('Virtual Machines', 'R2-SQL01');
  await lab.openTab('Storage');
  const disk = (name: string) =>
    lab.details.getByRole('table', { name: 'Disks of R2-SQL01' }).getByRole('row', { name });
  await expect(disk('R2-SQL01')).toContainText('IDE 0:0');

  await lab.actIn('Settings', /^Add virtual hard disk/);
  await lab.form.getByRole('textbox', { name: 'Name' }).fill('R2-SQL01');
  await lab.form.getByRole('textbox', { name: 'Size' }).fill('20480');
  const channel = lab.form.getByRole('combobox', { name: 'Channel' });
  await channel.selectOption('IDE 0:1');
  const add = page.locator('[type=submit]');
  await add.click();
  await expect(lab.form.getByRole('alert')).toHaveText(/IDE 0:1 is an IDE channel.* Choose a SCSI channel/);
  await channel.selectOption('SCSI 0:0');
  await add.click();
  await expect(lab.form.getByRole('alert')).toHaveText(/already has a disk named R2-SQL01/);
  await lab.form.getByRole('textbox', { name: 'Name' }).fill('Data');
  await lab.form.getByRole('combobox', { name: 'LUN' }).selectOption('Volume2');
  await add.click();
  await lab.form.waitFor({ state: 'hidden' });

  await lab.advance(5_000);
  await expect(disk('Data')).toContainText('Creating');
  await expect(lab.row('Virtual Machines', 'R2-SQL01')).toContainText('Adding disk');
  await expect(lab.available).toContainText('12 of 12');
  await lab.advance(1_800_000);
  await expect(disk('Data')).not.toContainText('Creating');
  await expect(disk('Data')).toContainText('SCSI 0:0');
  await expect(disk('Data')).toContainText('Volume2');

  await lab.show('Storage');
  await lab.select('Storage', 'Volume2');
  await lab.openTab('Virtual Machines');
  await expect(lab.details.getByRole('row', { name: /^R2-SQL01/ })).toContainText('Data (20 GB)');

  await lab.show('Virtual Machines');
  await lab.select('Virtual Machines', 'R2-SQL01');
  await lab.actIn('Settings', /^Remove virtual hard disk/);
  await expect(lab.form.getByRole('combobox', { name: 'Disk' })).toHaveValue('Data');
  await page.locator('[type=submit]').click();
  await lab.form.waitFor({ state: 'hidden' });
  await lab.advance(60_000);
  await lab.openTab('Storage');
  await expect(disk('Data')).toHaveCount(0);
  await expect(disk('R2-SQL01')).toHaveCount(1);
});
