/** From the page Risks to a failure on the Map, its remedy in Compare, and a file without names. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';

test('given an imported datacenter, when its weak points are watched and it is sent, then it stays as it was @main', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.runFile({ ...sample('reference'), assumptions: [{ topic: 'hardware' }] }, 1_000);
  const hash = await lab.hash();
  await lab.show('Risks');
  const dialog = page.getByRole('dialog');
  await expect(page.getByText(/^(\d+) of \1 failures played\.$/)).toBeVisible();
  await expect(page.getByRole('heading', { name: /^HVCLUSTER01 survives the loss of a host/ })).toBeVisible();

  await test.step('a failure plays on the Map, and Escape leads back to its row', async () => {
    const row = page.getByRole('button', { name: 'Watch it: Loss of HVNODE02', exact: true });
    await row.click();
    await expect(dialog.getByRole('heading', { name: /^HVNODE02 lost power/ })).toBeVisible();
    await dialog.getByRole('button', { name: 'Go to the end' }).click();
    await expect(dialog.getByRole('heading', { name: /available again/ })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(row).toBeFocused();
  });

  await test.step('Compare shows a tested change', async () => {
    await page
      .getByRole('button', { name: /^Compare the change/ })
      .first()
      .click();
    await expect(dialog.getByRole('status', { name: 'Result' })).toHaveText(/16 on the left, 0 on the right/);
    await page.keyboard.press('Escape');
  });

  await test.step('the question about names lies above the report, and Escape closes it alone', async () => {
    await lab.choose('File', /^Report/);
    const save = page.getByRole('dialog', { name: 'Report' }).getByRole('button', { name: 'Save as CSV' });
    await dialog.getByText('The report is ready.').waitFor({ state: 'attached' });
    await save.click();
    await expect(page.getByLabel('Replace all names with neutral ones')).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(save).toBeFocused();
    await dialog.getByRole('button', { name: 'Close' }).click();
  });

  await test.step('Save asks, and the file has no names', async () => {
    await lab.choose('File', /^Save…/);
    const download = page.waitForEvent('download');
    await dialog.getByRole('button', { name: 'Save with neutral names' }).click();
    const file = await download;
    const content = gunzipSync(readFileSync(await file.path())).toString();
    expect(content).toContain('HOST04');
    expect(file.suggestedFilename() + content).not.toMatch(/HVNODE|VM-SQL|Dell/i);
    expect(await lab.hash()).toBe(hash);
  });
});
