/** A sample of what `npm run screenshots` checks: all text can be read in the small window, and axe finds nothing. */
import { expect, test, type Page } from '@playwright/test';
import { eachNth } from '../../src/testing/sample-size.ts';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { longNames, manyMachines, powerLoss, withOrders } from '../datacenters.ts';
import { layoutFaults } from '../layout.ts';
import { WINDOWS } from '../screens/windows.ts';

test.use({ viewport: WINDOWS.small });

const LISTS = ['Hosts', 'Virtual Machines', 'Storage', 'Jobs', 'Events', 'Outages'] as const;
const OTHERS = ['Overview', 'Validation'] as const;

const check = async (page: Page, what: string, within?: string) =>
  expect.soft([...(await layoutFaults(page)), ...(await axeFindings(page, { within }))], what).toEqual([]);

test('given names of 15 letters and a failover, when each view and tab is shown, then all of it can be read and used', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const checkpoint = {
    at: '1s',
    do: 'createCheckpoint',
    vm: 'VM-DUBLIN-EX01',
    checkpoint: 'Before the update',
  };
  await lab.runFile(withOrders(longNames(), checkpoint, powerLoss('HVNODE-DUBLIN02')), 46_000);
  for (const view of OTHERS) {
    await lab.show(view);
    // What is around a view is the same for all of them.
    await check(page, view, view === 'Overview' ? undefined : 'main');
  }
  for (const view of eachNth(2, LISTS)) {
    await lab.show(view);
    await lab.grid(view).getByRole('row').nth(1).click();
    await check(page, view, 'main');
    for (const tab of eachNth(3, (await lab.details.getByRole('tab').all()).slice(1))) {
      await tab.click();
      await check(page, `${view}, ${await tab.innerText()}`, '.ui-view-details');
    }
  }
});

test('given 120 virtual machines and a failover, when each view is shown, then all text can be read @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.runFile(withOrders(manyMachines(), powerLoss('HVNODE02')), 46_000);
  for (const view of [...OTHERS, ...LISTS]) {
    await lab.show(view);
    expect.soft(await layoutFaults(page), view).toEqual([]);
  }
});

test('given the dark theme, when menus and dialogs are open, then all of them can be read and used', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  const lab = await Lab.open(page, '#/virtual-machines');
  await lab.pause();
  const row = lab.row('Virtual Machines', 'VM-SQL01');
  await row.click({ button: 'right' });
  await page.getByRole('menu').waitFor();
  await check(page, 'context menu');
  await page.keyboard.press('Escape');
  await row.dragTo(page.getByRole('treeitem', { name: /^HVNODE03/ }));
  await page.getByRole('button', { name: /^Migrate.* to HVNODE03/ }).waitFor();
  await check(page, 'migrate');
  for (const [menu, entry] of eachNth(3, [
    ['File', /^Open/],
    ['Help', /^Keyboard/],
    ['Help', /^About/],
  ] as const)) {
    await page.keyboard.press('Escape');
    await lab.choose(menu, entry);
    await page.getByRole('dialog').waitFor();
    await check(page, entry.source);
  }
});

test('given text that cannot be read, when it is looked at, then the check finds it', async ({ page }) => {
  await page.setContent(`
    <div style="width: 50px; overflow: hidden; white-space: nowrap">A text that is cut here</div>
    <div style="position: relative; height: 40px"><p style="margin: 0">One text</p>
      <p style="position: absolute; top: 2px; left: 4px; margin: 0">Another one</p></div>
    <div style="width: 50px; padding: 0 90px; overflow: hidden; text-overflow: ellipsis">HVNODE01</div>
    <p style="font-size: 11px">Small print</p>
    <p style="position: relative">Below<b style="position: absolute; inset: 0; background: red"></b></p>
    <div role="menu" style="position: fixed; top: 90vh; left: 0; height: 50vh">Entries</div>`);
  const found = await layoutFaults(page);
  expect(found.map((fault) => fault.split(':')[0]).toSorted()).toEqual([
    'covered',
    'cut',
    'cut',
    'outside',
    'overlap',
    'small',
  ]);
});
