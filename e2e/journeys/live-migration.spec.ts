/** A datacenter of 2008 R2 is opened from the app, and a machine goes from node to node while it runs. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

type Migrations = { items: { startedAt: number; savedAt: number; endedAt: number; live: object | null }[] };

test('given a cluster of 2008 and one of R2, when a VM is to be live-migrated, then only that of R2 can, and it runs on but for a second @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  await test.step('2008 offers it with the reason why not', async () => {
    await lab.select('Virtual Machines', 'VM-SQL01');
    await page.keyboard.press('Shift+F10');
    await page.getByRole('menuitem', { name: 'Migrate', exact: true }).click();
    const entry = page.getByRole('menuitem', { name: /^Live migrate/ });
    await expect(entry).toHaveAccessibleDescription(/Live migration requires 2008 R2/);
    await page.getByRole('menuitem', { name: /^HVNODE04/ }).click();
    const dialog = page.getByRole('dialog', { name: /^Migrate / });
    await expect(dialog.getByRole('radio', { name: /^Live migration .* requires 2008 R2/ })).toBeDisabled();
    await expect(dialog.getByRole('radio', { name: /^Quick migration/ })).toBeChecked();
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'hidden' });
  });

  await test.step('R2 moves the machine while it runs', async () => {
    await lab.openDatacenter('2008 R2 with Cluster Shared Volumes');
    await lab.pause();
    await lab.select('Virtual Machines', 'R2-TS01');
    await lab.actIn('More actions', /^Live migrate/);
    const dialog = page.getByRole('dialog', { name: /^Migrate / });
    await expect(dialog.getByRole('radio', { name: /^Live migration takes/ })).toBeChecked();
    await dialog.getByRole('radio', { name: /R2NODE03/ }).check();
    const told = await dialog
      .getByRole('radio', { name: /^Live migration takes/ })
      .locator('..')
      .innerText();
    const [, pause] = /including ([\d.]+)\ss/.exec(told) ?? [];
    await dialog.getByRole('button', { name: 'Live migrate' }).click();
    await dialog.waitFor({ state: 'hidden' });

    await lab.advance(5_000);
    const row = lab.row('Virtual Machines', 'R2-TS01');
    await expect(lab.details.getByText(/Copying \d+\s%, \d+\sMB\/s/)).toBeVisible();
    await expect(row).toContainText('Migrating');
    await expect(row).toContainText('R2NODE01');
    await lab.show('Overview');
    await expect(page.getByRole('main').getByText(/^R2-TS01 is moving to R2NODE03/)).toBeVisible();
    await expect(
      page.getByRole('button', { name: /^R2-TS01 on R2NODE01, Running, live migration/ }),
    ).toBeVisible();

    await lab.advance(300_000);
    await lab.show('Virtual Machines');
    await expect.poll(() => lab.cell('Virtual Machines', 'R2-TS01', 'Host')).toBe('R2NODE03');
    await expect.poll(() => lab.cell('Virtual Machines', 'R2-TS01', 'Status')).toBe('Running');
    const { items } = await lab.read<Migrations>('/migrations');
    expect(((items[0].endedAt - items[0].savedAt) / 1_000).toFixed(1)).toBe(pause);

    await lab.select('Virtual Machines', 'R2-TS01');
    await lab.openTab('Properties');
    const table = lab.details.getByRole('table', { name: 'Live migration' });
    await expect(table.getByRole('row', { name: /^Pause/ })).toContainText(`${pause} s`);
    await lab.openTab('Why');
    await expect(lab.details.getByText('Planned downtime')).toBeVisible();
    await lab.openTab('Jobs');
    await expect(lab.details.getByText('Copy memory while the virtual machine is running')).toBeVisible();
  });
});
