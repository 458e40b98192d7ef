/** A person who has never seen a datacenter file builds a datacenter, opens it and takes a host away from it. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { newDatacenter } from '../new-datacenter.ts';

test('given a new user, when three hosts for 40 machines are opened and a host is killed, then its machines come back @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  const dialog = await newDatacenter(lab, { hosts: 3, machines: 40 });
  await expect(dialog.getByText('The cluster can lose 1 node.')).toBeVisible();
  await expect(dialog.getByRole('img', { name: 'Map of the datacenter' })).toContainText('HVNODE03');
  await dialog.getByRole('button', { name: 'Open My datacenter' }).click();
  await dialog.waitFor({ state: 'hidden' });
  await expect(page.getByRole('heading', { level: 1, name: 'My datacenter' })).toBeVisible();
  await expect(lab.available).toContainText(/40\s*of\s40/);

  await lab.pause();
  await lab.show('Virtual Machines');
  const host = await lab.cell('Virtual Machines', 'VM-SQL01', 'Host');
  await lab.killNode(host);
  await expect(lab.statusBar.getByText(/^2\d of 40 virtual machines/)).toBeVisible();
  await lab.advance(900_000);
  await expect(lab.statusBar.getByText(/^40 of 40 virtual machines/)).toBeVisible();
  expect(await lab.cell('Virtual Machines', 'VM-SQL01', 'Host')).not.toBe(host);
});

test('given a small screen and the keyboard alone, when a datacenter is made, then it is opened, kept and can be changed @weekly', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await Lab.open(page);
  await test.step('it is made by keyboard', async () => {
    await page.getByRole('treeitem').first().focus();
    await page.keyboard.press('Control+k');
    await lab.search.fill('new datacenter');
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog', { name: 'New datacenter' });
    await expect(dialog.getByRole('radio', { name: 'Shared array' })).toBeFocused();
    await dialog.getByRole('button', { name: /^Next/ }).press('Enter');
    await expect(page.getByRole('textbox', { name: 'Name' })).toBeFocused();
    await page.keyboard.type('Keys');
    await page.getByRole('button', { name: 'Save setup' }).press('Enter');
    await expect(page.getByRole('heading', { level: 1, name: 'Keys' })).toBeVisible();
  });

  await test.step('it can be changed', async () => {
    await lab.choose('File', /^Setup/);
    await expect(page.getByRole('textbox', { name: 'Name' })).toHaveValue('Keys');
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
  });

  await test.step('without any action, it is kept and the sample is not', async () => {
    await lab.openDatacenter('Two nodes on a shared SAS array');
    await lab.choose('File', /^Open/);
    await expect(lab.kept).toHaveText([/^Keys/]);
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
  });
});
