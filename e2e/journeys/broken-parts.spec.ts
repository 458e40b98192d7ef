/** A part breaks, or the server is gone: everything else keeps working, and the person is told what is missing. */
import { expect, test, type Page } from '@playwright/test';
import { startProxy } from '../bad-network.ts';
import { Lab } from '../console.ts';

/** What was built, where the tests are to look at another build than the last one. */
const DIST = process.env.E2E_DIST ?? 'dist';

test('given a view that was not loaded when the server is gone, when it is opened, then only that view is missing until the server is back', async ({
  page,
}) => {
  const network = await startProxy(DIST);
  await Lab.saveData(page);
  await page.goto(network.url);
  const lab = new Lab(page);
  await lab.clock.waitFor();
  // The other assets stand for those that the browser has already.
  network.treat((file) => (/^assets\/(?!library-view-)/.test(file) ? 'passed' : 'dropped'));
  const openLibrary = () => page.getByRole('link', { name: 'Library', exact: true }).click();
  const missing = page.getByRole('main').getByRole('alert');
  await openLibrary();
  await expect(missing).toContainText('The Library view could not be loaded.');
  await missing.getByRole('button', { name: 'Reload' }).click();
  await expect(missing).toContainText('Not reloaded: the web server for this console is not responding.');
  await lab.show('Hosts');
  await lab.select('Hosts', 'HVNODE02');
  await expect(lab.details).toContainText('HVNODE02');
  await openLibrary();
  await expect(missing).toBeVisible();
  network.treat('passed');
  await missing.getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByRole('heading', { level: 2, name: 'Library', exact: true })).toBeVisible();
  network.close();
});

test('given a view that the server no longer has, then the page is reloaded once, and never after something was typed', async ({
  context,
}) => {
  const network = await startProxy(DIST);
  network.treat((file) => (file.startsWith('assets/library-view-') ? 'refused' : 'passed'));
  const countLoads = async (before: (lab: Lab) => Promise<void>) => {
    const page = await context.newPage();
    let loads = 0;
    page.on('load', () => (loads += 1));
    await Lab.saveData(page);
    await page.goto(network.url);
    const lab = new Lab(page);
    await before(lab);
    return { page, lab, loads: () => loads };
  };
  const openLibrary = (page: Page) => page.getByRole('link', { name: 'Library', exact: true }).click();
  const missing = (page: Page) => page.getByRole('main').getByText('The Library view could not be loaded.');

  const first = await countLoads(async (lab) => {
    await lab.pauseVm('VM-WEB01');
    await lab.pause();
  });
  const hash = await first.lab.hash();
  await openLibrary(first.page);
  await expect.poll(first.loads).toBe(2);
  await expect(missing(first.page)).toBeVisible();
  expect([await first.lab.hash(), first.loads()]).toEqual([hash, 2]);

  const second = await countLoads(async ({ page, statusBar }) => {
    await statusBar.getByRole('button', { name: 'PowerShell' }).click();
    await page.locator('.powershell textarea').fill('Get-Cluster');
  });
  await openLibrary(second.page);
  await expect(missing(second.page)).toBeVisible();
  await second.lab.show('Hosts');
  await expect(second.page.locator('.powershell textarea')).toHaveValue('Get-Cluster');
  expect(second.loads()).toBe(1);
  network.close();
});
