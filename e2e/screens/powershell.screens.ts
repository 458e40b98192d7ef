import { test, type Page } from '@playwright/test';
import { chooseInMenu } from '../phone.ts';
import { tour } from './tour.ts';
import { PHONE } from './windows.ts';

const enter = async (page: Page, text: string) => {
  await page.getByRole('textbox', { name: 'Command' }).fill(text);
  await page.keyboard.press('Enter');
};

const MOVE = 'Get-ClusterNode; Move-ClusterGroup VM-SQL01 -Node HVNODE03';

tour('powershell: the drawer below the Map', async ({ page, lab, look }) => {
  await lab.pause();
  await lab.show('Overview');
  await page.getByRole('button', { name: 'PowerShell' }).click();
  await enter(page, 'Get-ClusterNode HVNODE09');
  await page.locator('[data-stream=error]').waitFor();
  await page.keyboard.type('Get-Cluster');
  await page.keyboard.press('Tab');
  await page.locator('mark').waitFor();
  await look('powershell');
  await enter(page, MOVE);
  await page.getByRole('button', { name: 'Play the simulation' }).waitFor();
  await look('powershell-waiting');
});

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });
  tour('phone: PowerShell', async ({ page, lab, look }) => {
    await lab.pause();
    await chooseInMenu(page, 'View', 'PowerShell');
    await enter(page, MOVE);
    await page.getByRole('button', { name: 'Play the simulation' }).waitFor();
    await look('phone-powershell');
  });
});
