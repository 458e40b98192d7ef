import { longestNames, longNames, manyMachines, powerLoss, sample, withOrders } from '../datacenters.ts';
import { tour } from './tour.ts';

const VIEW = 'Virtual Machines';
const failover = withOrders(sample('reference'), powerLoss('HVNODE02'));

tour('machines: list', async ({ page, lab, look }) => {
  await lab.runFile(failover, 6_000);
  await lab.show(VIEW);
  await lab.select(VIEW, 'VM-SQL01');
  await look('machines-down');
  const others = [
    { at: '1s', do: 'pauseVm', vm: 'VM-WEB01' },
    { at: '1s', do: 'saveVm', vm: 'VM-VDI01' },
    { at: '1s', do: 'turnOffVm', vm: 'VM-FS01' },
  ];
  await lab.runFile(longNames(withOrders(sample('reference'), ...others, powerLoss('HVNODE02'))), 46_000);
  await lab.select(VIEW, 'VM-DUBLIN-SQL01');
  await look('machines-restarting');
  await lab.runFile(longestNames(failover), 300_000);
  await look('machines-longest-names');
  await lab.runFile(manyMachines(), 20_000);
  await page.getByRole('button', { name: 'Group', exact: true }).first().click();
  await page.getByRole('menuitemradio', { name: 'Host' }).click();
  await page.getByRole('button', { name: 'Columns' }).click();
  await look('machines-grouped');
  await page.keyboard.press('Escape');
  await page.getByRole('searchbox', { name: 'Filter' }).fill('exchnage');
  await look('machines-no-match');
});

tour('machines: details and menus', async ({ page, lab, look }) => {
  const move = { at: '290s', do: 'quickMigrate', vm: 'VM-EX01', to: 'HVNODE03' };
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02'), move), 320_000);
  await lab.show(VIEW);
  await lab.select(VIEW, 'VM-SQL01');
  await look('machines');
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Migrate', exact: true }).press('ArrowRight');
  await page.getByRole('menuitem', { name: /^Live migrate/ }).focus();
  await look('machines-menu');
  await page.mouse.click(40, 20);
  await lab.row(VIEW, 'VM-EX01').dblclick();
  await page.getByRole('button', { name: 'High availability' }).click();
  await look('machines-properties');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await page.getByRole('button', { name: 'Expand the details' }).click();
  for (const tab of ['Properties', 'Storage', 'Jobs']) {
    await lab.openTab(tab);
    await look(`machines-tab-${tab.toLowerCase()}`);
  }
});

tour('machines: dialogs', async ({ page, lab, look }) => {
  const lookAndClose = async (name: string, text: RegExp) => {
    await page.getByRole('dialog').getByText(text).first().waitFor();
    await look(name);
    await page.getByRole('button', { name: 'Cancel' }).click();
  };
  await lab.runFile(longNames(), 20_000);
  await lab.show(VIEW);
  await lab.select(VIEW, 'VM-DUBLIN-SQL01');
  await lab.act(/^Migrate/);
  await lookAndClose('migrate', /will be unavailable/);
  await lab.row(VIEW, 'VM-DUBLIN-SQL01').dragTo(page.getByRole('treeitem', { name: /^HVNODE-DUBLIN02/ }));
  await lookAndClose('migrate-refused', /Choose another node/);
  await lab.runFile(sample('r2-shared-volumes'), 20_000);
  await lab.select(VIEW, 'R2-WEB01');
  await lab.act(/^Migrate/);
  await lookAndClose('migrate-live', /will be unavailable/);
  await lab.runFile(manyMachines(), 20_000);
  await lab.grid(VIEW).getByRole('row').nth(1).click();
  await lab
    .grid(VIEW)
    .getByRole('row')
    .nth(4)
    .click({ modifiers: ['Shift'] });
  await lab.act(/^Migrate/);
  await lookAndClose('migrate-several', /The bar shows/);
  await lab.actIn(/^Power/, /^Turn off/);
  await lookAndClose('turn-off-several', /lose their memory/);
});
