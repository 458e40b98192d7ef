/** A page that came over plain http from another machine has no clipboard: what is to be copied is selected instead. */
import { expect, test } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { Lab } from '../console.ts';

test.use({ baseURL: ({ baseURL }, provide) => provide(baseURL!.replace('127.0.0.1', 'lab.test')) });

test('given a page over plain http, when the reproduction is copied, then it can be taken with Ctrl+C', async ({
  page,
}) => {
  await Lab.open(page);
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  // Some browsers also refuse the Copy command.
  await page.evaluate(() => Object.assign(document, { execCommand: () => false }) && null);
  await page.getByRole('menuitem', { name: 'Help' }).click();
  await page.getByRole('menuitem', { name: 'About Failover Lab' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Copy steps to reproduce' }).click();
  await expect(dialog.getByText('Press Ctrl+C to copy')).toBeVisible();
  const taken = await page.evaluateHandle(() => {
    const texts: (string | undefined)[] = [];
    document.addEventListener('copy', () => texts.push(getSelection()?.toString()));
    return texts;
  });
  await page.keyboard.press('Control+c');
  expect(await taken.jsonValue()).toEqual([expect.stringMatching(/"datacenter":.*"seed":/)]);
});

test('given a list, then Ctrl+C copies its selection even over plain http, and the file has what the filter leaves', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  await lab.row('Virtual Machines', 'VM-SQL02').click();
  await page.keyboard.press('Control+c');
  await expect(page.getByText('Copied 1 row')).toBeVisible();
  const filter = page.getByRole('searchbox');
  await filter.press('Control+v');
  await expect(filter).toHaveValue(/^Name\tStatus.*VM-SQL02\tRunning/);

  await filter.fill('VM-SQL');
  await page.getByRole('button', { name: 'Export' }).click();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: 'Save as CSV' }).click(),
  ]);
  const lines = readFileSync(await file.path(), 'utf8')
    .trim()
    .split('\r\n');
  expect(lines.map((line) => line.split(',')[0])).toEqual(['Name', 'VM-SQL01', 'VM-SQL02']);
});
