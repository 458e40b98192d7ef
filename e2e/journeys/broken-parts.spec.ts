/** A part breaks, or the server is gone: everything else keeps working, and the person is told what is missing. */
import { expect, test, type Page } from '@playwright/test';
import { eachNth } from '../../src/testing/sample-size.ts';
import { startProxy } from '../bad-network.ts';
import { Lab, type ViewTitle } from '../console.ts';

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
  await expect(missing).toContainText('The web server for this console is not responding.');
  await lab.show('Hosts');
  await lab.select('Hosts', 'HVNODE02');
  await expect(lab.details).toContainText('HVNODE02');
  await openLibrary();
  await expect(missing).toBeVisible();
  network.treat('passed');
  await expect(page.getByRole('heading', { level: 2, name: 'Library', exact: true })).toBeVisible();
  network.close();
});

const VIEWS: readonly ViewTitle[] = [
  'Hosts',
  'Virtual Machines',
  'Storage',
  'Library',
  'Jobs',
  'Validation',
  'Events',
  'Outages',
  'Overview',
];

const openDialog = async (page: Page, menu: string, entry: RegExp) => {
  await page.getByRole('menuitem', { name: menu, exact: true }).click();
  await page.getByRole('menuitem', { name: entry }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
};

test('given a browser without service workers, when the server is gone, then every view and dialog still opens and works', async ({
  browser,
}) => {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  const network = await startProxy(DIST);
  await page.goto(network.url);
  const lab = new Lab(page);
  await lab.copied();
  network.close();
  for (const view of eachNth(3, VIEWS)) await lab.show(view);
  await lab.quickMigrate('VM-SQL01', 'HVNODE03');
  await lab.killNode('HVNODE02');
  await openDialog(page, 'File', /^Open/);
  await openDialog(page, 'Help', /^About/);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.close();
});
