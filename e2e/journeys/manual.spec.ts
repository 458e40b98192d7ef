/** The manual opens beside the console, from a folder of the host and under the strict policy. */
import { expect, test, type Page } from '@playwright/test';
import { Lab } from '../console.ts';

test('given the console, when the manual is opened and searched, then it shows the right pages and the datacenter stays', async ({
  page,
  context,
}) => {
  const errors: string[] = [];
  const requested: string[] = [];
  context.on('console', (message) => {
    if (message.type() === 'error' && message.page()?.url().includes('/manual/')) errors.push(message.text());
  });
  context.on('weberror', (error) => errors.push(error.error().message));
  context.on('request', (request) => requested.push(request.url()));
  const openedBy = async (click: () => Promise<void>): Promise<Page> =>
    (await Promise.all([context.waitForEvent('page'), click()]))[0];
  const lab = await Lab.open(page);
  await lab.pause();
  await lab.killNode('HVNODE02');
  const hash = await lab.hash();
  expect(requested.filter((url) => url.includes('/manual/'))).toEqual([]);

  await test.step('a view and a dialog open their pages', async () => {
    await lab.show('Storage');
    const ofView = await openedBy(() => page.getByRole('link', { name: 'Manual' }).click());
    await expect(ofView).toHaveURL(/manual\/storage\.html$/);
    await ofView.close();
    await lab.choose('File', /^Start over/);
    const ofDialog = await openedBy(() => page.getByRole('dialog').getByRole('link').click());
    await expect(ofDialog.getByRole('heading', { name: 'Your own datacenters' })).toBeInViewport();
    await ofDialog.close();
    await page.keyboard.press('Escape');
  });

  const manual = await openedBy(() => lab.choose('Help', /^Manual/));
  await test.step('it follows the theme of the console', async () => {
    await expect(manual.locator('body')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
    await lab.choose('View', /^Theme/);
    await page.getByRole('menuitemradio', { name: 'High contrast' }).click();
    await expect(manual.locator('body')).toHaveCSS('background-color', 'rgb(0, 0, 0)');
  });

  await test.step('the search is loaded on demand, and leads to a row by keyboard', async () => {
    expect(requested.filter((url) => url.endsWith('search.json'))).toEqual([]);
    await manual.keyboard.press('/');
    await manual.keyboard.type('force quorum');
    const first = manual.getByRole('search').getByRole('link').first();
    await expect(first).toContainText('Quorum and witness › Force quorum');
    await manual.keyboard.press('ArrowDown');
    await expect(first).toBeFocused();
    await manual.keyboard.press('Escape');
    await expect(first).toBeHidden();
    await manual.keyboard.type('F-05 0x9E');
    await manual.keyboard.press('Enter');
    await expect(manual.locator('.manual-place')).toContainText('F-05');
    await expect(manual.locator('.manual-place')).toBeInViewport();
  });

  await test.step('both tabs have the same datacenter', async () => {
    await manual.getByRole('link', { name: 'Open the console' }).click();
    const second = new Lab(manual);
    await second.clock.waitFor();
    expect([await lab.hash(), await second.hash()]).toEqual([hash, hash]);
  });
  expect(errors).toEqual([]);
});
