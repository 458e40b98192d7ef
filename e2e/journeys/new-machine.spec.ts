/** A new virtual machine from a template, a clone, and the way into the library and back. */
import { expect, test, type Locator } from '@playwright/test';
import { Lab } from '../console.ts';

test('given a template, when a highly available machine is made from it, then it survives its host @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/library');
  await lab.pause();
  const dialog = page.getByRole('dialog');
  const row = (name: string) => lab.row('Virtual Machines', name);
  let host = '';

  await test.step('at most 8 clicks, with the best host', async () => {
    let clicks = 0;
    const click = (target: Locator) => target.click().then(() => (clicks += 1));
    const next = dialog.getByRole('button', { name: 'Next' });
    await click(page.getByRole('link', { name: 'Virtual Machines' }));
    await click(page.getByRole('button', { name: 'New virtual machine' }));
    await dialog.getByRole('textbox', { name: 'Name' }).fill('VM-SQL01');
    await expect(dialog.getByRole('alert').first()).toHaveText(/already a virtual machine named VM-SQL01/);
    await dialog.getByRole('textbox', { name: 'Name' }).fill('VM-SHOP01');
    await click(next);
    await expect(dialog.getByRole('checkbox', { name: /highly available/ })).toBeChecked();
    await click(next);
    await expect(dialog.getByRole('radio', { name: /^HVNODE/ }).first()).toBeChecked();
    host = (await dialog
      .getByRole('rowheader', { name: /^HVNODE/ })
      .first()
      .textContent())!;
    await click(next);
    await expect(dialog.getByRole('status')).toContainText(/VM-SHOP01 will be available in about \d\smin/);
    await expect(dialog.getByRole('combobox', { name: 'LUN' })).toContainText('LUN-SHOP01 (new)');
    await click(dialog.getByRole('button', { name: 'Create VM-SHOP01' }));
    await dialog.waitFor({ state: 'hidden' });
    expect(clicks).toBeLessThanOrEqual(8);
  });

  await test.step('it is created, and fails over', async () => {
    await page.getByRole('searchbox').fill('SHOP');
    await lab.advance(30_000);
    await expect(lab.details).toContainText(/Copying \d+\s%/);
    await lab.advance(360_000);
    await expect(row('VM-SHOP01')).toContainText(new RegExp(`Running.*${host}`));
    await lab.killNode(host);
    await lab.advance(300_000);
    await expect(row('VM-SHOP01')).toContainText('Running');
    await expect(row('VM-SHOP01')).not.toContainText(host);
  });

  await test.step('its clone is stored in the library, and deployed again', async () => {
    await lab.select('Virtual Machines', 'VM-SHOP01');
    await lab.actIn('More actions', /^Clone/);
    await dialog.getByRole('textbox', { name: 'Name' }).fill('VM-SHOP02');
    await dialog.getByRole('button', { name: /^Clone VM-SHOP01 to/ }).click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(300_000);
    await lab.select('Virtual Machines', 'VM-SHOP02');
    await lab.actIn('More actions', /^Store in library/);
    await dialog.getByRole('button', { name: 'Store VM-SHOP02 in the library' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(300_000);
    await lab.show('Library');
    await lab.row('Library', 'VM-SHOP02').dblclick();
    await dialog.getByRole('button', { name: /^Deploy VM-SHOP02 to/ }).click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(300_000);
    await expect(lab.row('Library', 'VM-SHOP02')).toHaveCount(0);
  });
});
