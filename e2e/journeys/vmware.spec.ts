/** An ESX host is OK (Limited) until its credentials are entered. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

test('given an ESX host without credentials, when they are entered, then it is OK, and files can be copied @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.openDatacenter('VMware beside Hyper-V');
  await lab.pause();
  const store = page.getByRole('menuitem', { name: /^Store in library/ });
  const openMenu = async () => {
    await lab.show('Virtual Machines');
    await lab.select('Virtual Machines', 'ESX-MAIL');
    await lab.act('More actions');
  };

  await openMenu();
  await expect(store).toBeDisabled();
  await expect(store).toHaveAccessibleDescription(/ESX03 is OK \(Limited\)/);
  await page.keyboard.press('Escape');

  await lab.show('Hosts');
  await expect(lab.row('Hosts', 'ESX03')).toContainText('OK (Limited)');
  await lab.select('Hosts', 'ESX03');
  await lab.act(/^Enter credentials/);
  await page.getByRole('button', { name: 'Enter the credentials of ESX03' }).click();
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
  await lab.advance(30_000);
  await expect(lab.row('Hosts', 'ESX03')).not.toContainText('Limited');

  await openMenu();
  await expect(store).toHaveAccessibleDescription(/^ESX-MAIL is Running.*Shut down ESX-MAIL/);
});
