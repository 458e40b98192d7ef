/** A page that came over plain http from another machine has no clipboard: what is to be copied is selected instead. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

test.use({ baseURL: ({ baseURL }, provide) => provide(baseURL!.replace('127.0.0.1', 'lab.test')) });

test('given a page over plain http, when the reproduction is copied, then it can be taken with Ctrl+C', async ({
  page,
}) => {
  await Lab.open(page);
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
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
