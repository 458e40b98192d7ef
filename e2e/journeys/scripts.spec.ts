/** What would be typed for an order: seen before it is given, copied, and found again in its job. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { pressTo } from '../keys.ts';

test('given a migration and a new checkpoint, when their scripts are opened, then they can be copied by keyboard and are what the job did @weekly', async ({
  page,
  context,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  await lab.pause();
  await test.step('a migration', async () => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await lab.select('Virtual Machines', 'VM-STATIC01');
    await lab.act(/^Migrate/);
    await page.getByRole('radio').first().waitFor();
    await pressTo(page, 'Tab', ({ text }) => text === 'View Script');
    await page.keyboard.press('Enter');
    await pressTo(page, 'Tab', ({ text }) => text === 'Copy');
    await page.keyboard.press('Enter');
    await expect(page.getByText('Copied')).toBeVisible();
    const script = await page.evaluate(() => navigator.clipboard.readText());
    expect(script).toMatch(/'VM-STATIC01'[^]*-ComputerName 'HVNODE\d+'[^]*Move-VM -VM \$VM -VMHost \$VMHost/);
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Migrate to / })
      .click();
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    await lab.show('Jobs');
    await lab.grid('Jobs').getByRole('row').nth(1).click();
    await page.getByText('View Script').click();
    await expect(page.getByRole('region', { name: /^Windows PowerShell/ }).locator('pre')).toHaveText(script);
  });

  await test.step('a checkpoint without a description', async () => {
    await lab.chooseCommand('New checkpoint');
    await lab.form.getByRole('combobox', { name: 'Virtual machine' }).selectOption('VM-WEB01');
    await lab.form.getByRole('textbox', { name: /^Name/ }).fill('Before the update');
    await page.getByRole('dialog').getByText('View Script').click();
    await expect(lab.form.getByRole('region', { name: /^Windows PowerShell/ })).toContainText(
      `New-VMCheckpoint -VM $VM -Name 'Before the update'`,
    );
  });
});
