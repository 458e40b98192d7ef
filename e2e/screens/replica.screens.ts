import { expect } from '@playwright/test';
import { sample, withOrders } from '../datacenters.ts';
import { analyzed } from '../plan.ts';
import { Stage } from '../stage.ts';
import { tour } from './tour.ts';

const lost = { at: '1s', do: 'injectFault', fault: 'siteLoss', site: 'Site A' };

tour('replica: two sites, the loss of one, and the failover', async ({ page, lab, look }) => {
  const dialog = page.getByRole('dialog');
  const showSites = async (line: RegExp) => {
    await lab.show('Hosts');
    await page.getByRole('link', { name: 'Sites' }).click();
    await expect(page.getByRole('table', { name: 'Copies between the sites' })).toContainText(line);
  };
  await lab.runFile(sample('replica'), 1_000);
  await page.getByRole('img', { name: 'Replication to Site B, Normal' }).waitFor();
  await look('replica-overview');
  const stage = await Stage.open(page);
  await stage.screen.getByText('Every 5 min').waitFor();
  await look('replica-stage');
  await stage.press('q');
  await lab.show('Risks');
  await analyzed(page);
  await look('replica-risks');
  await lab.show('Virtual Machines');
  await lab.select('Virtual Machines', 'FS01');
  await lab.openTab('Replication');
  await lab.details.getByText(/^A failover would lose/).waitFor();
  await look('replica-tab');

  await lab.runFile(withOrders(sample('replica'), lost), 600_000);
  await showSites(/Site A to Site B.*Fail over…/);
  await look('replica-sites');
  await lab.show('Overview');
  await page.getByRole('button', { name: 'Site A, Site lost' }).click();
  await look('replica-lost');
  await page.locator('.picture-card').getByText('Fail over to replicas…').click();
  await dialog.getByRole('table').waitFor();
  await look('replica-failover-dialog');
  await lab.ordered(() => dialog.getByRole('button', { name: 'Fail over 5 virtual machines' }).click());
  await dialog.waitFor({ state: 'hidden' });
  await lab.advance(600_000);
  await page.getByRole('img', { name: 'Replication, Not reversed' }).waitFor();
  await look('replica-failed-over');
  await showSites(/Site B to Site A.*Mark as replica…/);
  await look('replica-sites-failed-over');
});

tour('replica: the second site is lost before the reversal', async ({ page, lab, look }) => {
  const orders = [
    lost,
    { at: '5m', do: 'failOverVm', vm: 'FS01' },
    { ...lost, at: '10m', do: 'healFault' },
    { ...lost, at: '25m', site: 'Site B' },
  ];
  await lab.runFile(withOrders(sample('replica'), ...orders), 1_740_000);
  await page.getByRole('button', { name: 'Fail over to the former primary' }).waitFor();
  await look('replica-second-loss');
  const stage = await Stage.open(page);
  await stage.screen.getByRole('button', { name: 'Bring back…' }).click();
  await stage.screen.getByRole('button', { name: /^Fail over and lose/ }).waitFor();
  await look('replica-ways-back');
  await stage.press('q');
  await lab.show('Virtual Machines');
  await lab.select('Virtual Machines', 'FS01');
  await lab.openTab('Replication');
  await lab.details.getByRole('button', { name: /^Return to former primary/ }).click();
  await page.getByRole('dialog').getByRole('table').waitFor();
  await look('replica-return-dialog');
});
