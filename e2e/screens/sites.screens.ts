import { sample, withOrders } from '../datacenters.ts';
import { EVERY_DATACENTER, expectSimple } from '../limits.ts';
import { tour } from './tour.ts';

const lost = { at: '1s', do: 'injectFault', fault: 'siteLoss', site: 'Site A' };
const forced = { at: '1m', do: 'failOverSite', site: 'Site A', forced: true };

tour('sites: a lost site and its failover', async ({ page, lab, look }) => {
  await lab.runFile(withOrders(sample('two-sites'), lost), 50_000);
  await lab.show('Hosts');
  await page.getByRole('link', { name: 'Sites' }).click();
  await page.getByRole('button', { name: 'Fail over…' }).waitFor();
  await look('sites-lost');
  await page.getByRole('button', { name: 'Fail over…' }).click();
  await page.getByText(/after the failover begins/).waitFor();
  await look('sites-failover-dialog');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await lab.runFile(withOrders(sample('two-sites'), lost, forced), 1_200_000);
  await lab.show('Hosts');
  await page.getByRole('link', { name: 'Sites' }).click();
  await page.getByRole('button', { name: 'Resynchronize…' }).first().waitFor();
  await look('sites-failed-over');
  await page.getByRole('button', { name: 'Last failover' }).click();
  await page.getByRole('region', { name: 'Last failover' }).waitFor();
  await look('sites-last-failover');
});

tour('sites keeps its limits in every datacenter', async ({ page, lab }) => {
  const view = page.locator('.ui-view-main');
  for (const [name, load] of EVERY_DATACENTER) {
    const file = (await load()) as { sites?: { name: string }[] };
    const site = file.sites?.at(0)?.name;
    for (const orders of site ? [[], [{ ...lost, site }]] : [[]]) {
      await lab.runFile(withOrders(file, ...orders), 600_000);
      await page.evaluate(() => void (location.hash = '#/sites'));
      await (site ? view.getByRole('table') : view.getByText('has one site')).waitFor();
      await expectSimple(view, `${name} after ${orders.length} faults`, { words: 90, controls: 8 });
    }
  }
});
