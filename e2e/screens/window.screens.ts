import assert from 'node:assert/strict';
import { expect, test, type Page } from '@playwright/test';
import { PROTOCOL_VERSION, type FromWorker } from '../../src/simulation/protocol/messages.ts';
import { parseScenarioText } from '../../src/simulation/scenario/parse.ts';
import { longestNames, powerLoss, sample, withOrders } from '../datacenters.ts';
import { tour } from './tour.ts';

tour('window: menus', async ({ page, lab, look }) => {
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02')), 46_000);
  await lab.show('Virtual Machines');
  for (const menu of ['File', 'View', 'Help']) {
    await page.getByRole('menuitem', { name: menu, exact: true }).click();
    // In another window, another menu would be under the pointer.
    await page.mouse.move(40, 20);
    if (menu === 'View') await page.getByRole('menuitem', { name: 'Theme' }).press('ArrowRight');
    await page.getByRole('menu').first().waitFor();
    await look(`window-menu-${menu.toLowerCase()}`);
    await page.mouse.click(40, 20);
    await expect(page.getByRole('menu')).toHaveCount(0);
  }
  await lab.quickMigrate('VM-SQL01', 'HVNODE03');
  await page.keyboard.press('Tab');
  await lab.actions.getByRole('button', { disabled: true }).first().focus();
  await page.getByRole('tooltip').waitFor();
  await look('window-reason');
});

tour('window: panes, tips and notices', async ({ page, lab, look }) => {
  await lab.runFile(longestNames(), 20_000);
  await lab.show('Virtual Machines');
  await page.getByRole('treeitem').first().press('ArrowDown');
  await expect(page.getByRole('tooltip')).toContainText(/^HVCLUSTER-\w{53}$/);
  await look('window-longest-name');
  await lab.runFile(sample('reference'), 20_000);
  await page.getByRole('menuitem', { name: 'View' }).click();
  await page.getByRole('menuitemcheckbox', { name: 'Actions' }).click();
  await page.keyboard.press('Escape');
  await lab.row('Virtual Machines', 'VM-SQL01').dragTo(page.getByRole('treeitem', { name: /^MD3000i/ }));
  await page.getByText('Nothing was moved').hover();
  await look('window-notice');
});

/** Reloads the page, and returns a function that speaks for its worker: no action of a user leads to these states. */
const speakForWorker = async (page: Page) => {
  await page.addInitScript(() => {
    globalThis.SharedWorker = class extends SharedWorker {
      constructor(...args: ConstructorParameters<typeof SharedWorker>) {
        super(...args);
        addEventListener('message', ({ data }) =>
          this.port.dispatchEvent(new MessageEvent('message', { data })),
        );
      }
    };
  });
  await page.reload();
  return (message: FromWorker) => page.evaluate((data) => postMessage(data, '/'), message);
};

test.describe(() => {
  // Playwright can hang when it begins to intercept the requests of a running service worker.
  test.use({ serviceWorkers: 'block' });

  tour('window: errors', async ({ page, lab, look }) => {
    await lab.pause();
    await page.context().route(/library-view-.*js/, (route) => route.abort());
    const say = await speakForWorker(page);
    await page.getByRole('link', { name: 'Library', exact: true }).click();
    await page.getByRole('button', { name: 'Copy report' }).waitFor();
    await look('window-missing-view');
    await lab.show('Hosts');
    const notice = 'There is no disk space left for this page.';
    await say({ type: 'welcome', version: PROTOCOL_VERSION, stored: true, readOnly: null, notice });
    await lab.statusBar.getByText(notice).waitFor();
    await look('window-storage-notice');
    await lab.statusBar.getByRole('button', { name: 'Hide this message' }).click();
    await lab.statusBar.getByText(notice).waitFor({ state: 'hidden' });
    const readOnly = 'Another tab is running this datacenter.';
    await say({ type: 'welcome', version: PROTOCOL_VERSION, stored: true, readOnly, notice: null });
    await lab.statusBar.getByText(`Read-only: ${readOnly}`).waitFor();
    await look('window-read-only');
    const read = parseScenarioText(JSON.stringify(sample('reference')));
    assert.ok(read.ok);
    const reproduction = { scenario: read.scenario, commands: [] };
    const crash = {
      type: 'crashed',
      message: 'VM-SQL01 is running on two hosts',
      at: 12_000,
      reproduction,
    } as const;
    await say({ ...crash, before: { at: 11_000, lost: 1, canUndo: true } });
    await page.getByText('Details and steps to reproduce').click();
    await look('window-simulation-stopped');
    await say({ ...crash, before: null });
    await page.getByRole('heading', { level: 1, name: /^The simulation stopped/ }).waitFor();
    await look('window-no-datacenter');
  });
});

tour('window: starting', async ({ page, lab, look }) => {
  await lab.hash();
  await page.clock.setFixedTime(0);
  await page.addInitScript(() => {
    Object.defineProperty(SharedWorker.prototype, 'port', { value: new MessageChannel().port1 });
  });
  await page.reload();
  await page.getByText('Starting the datacenter…').waitFor();
  await look('window-starting');
  await page.getByText(/Quit the browser/).waitFor({ timeout: 60_000 });
  await look('window-starting-slowly');
});
