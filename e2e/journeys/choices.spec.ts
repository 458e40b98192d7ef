/** What a person chose in a dialog is what is sent, whatever happens to the datacenter while the dialog is open. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

test('given an open dialog, when another window changes the datacenter, then nothing is sent that was not chosen @weekly', async ({
  page,
  context,
}) => {
  const lab = await Lab.open(page);
  const other = await Lab.another(context);
  await page.bringToFront();

  await test.step('the chosen node dies, and the machine goes nowhere until another is chosen', async () => {
    await lab.show('Virtual Machines');
    await lab.select('Virtual Machines', 'VM-SQL01');
    await lab.act(/^Migrate/);
    const dialog = page.getByRole('dialog', { name: 'Migrate VM-SQL01' });
    const target = dialog.getByRole('radio', { name: /HVNODE03/ });
    await target.check();
    await other.killNode('HVNODE03');
    await other.advance(10_000);
    await page.bringToFront();
    await expect(dialog.getByRole('row', { name: /HVNODE03/ })).toContainText('HVNODE03 is Down.');
    const button = dialog.getByRole('button', { name: /^(Live m|M)igrate/ });
    await button.dispatchEvent('click');
    await expect(target).toBeChecked();
    expect(await lab.read('/jobs')).toMatchObject({ items: [] });
    await expect(button).toHaveAccessibleDescription('HVNODE03 is Down. Choose another node.');
    await dialog.getByRole('radio', { name: /HVNODE04/ }).check();
    await dialog.getByRole('button', { name: 'Migrate to HVNODE04' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(300_000);
    await expect.poll(() => lab.cell('Virtual Machines', 'VM-SQL01', 'Host')).toBe('HVNODE04');
  });

  await test.step('the datacenter is replaced, and the dialog closes and says why', async () => {
    await lab.show('Hosts');
    await lab.select('Hosts', 'HVNODE02');
    await lab.act('Evacuate node…');
    const dialog = page.getByRole('dialog', { name: 'Evacuate HVNODE02' });
    await dialog.waitFor();
    await other.openDatacenter('2008 R2 with Cluster Shared Volumes');
    await page.bringToFront();
    await expect(lab.grid('Hosts')).toContainText('R2NODE02');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(page.getByRole('region', { name: 'Notices' })).toContainText('The datacenter was replaced');
    await expect(lab.grid('Hosts').getByRole('row', { selected: true })).toContainText('R2NODE01');
  });
});
