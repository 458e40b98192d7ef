import { test } from '@playwright/test';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { showView } from '../phone.ts';
import { tour } from './tour.ts';
import { PHONE } from './windows.ts';

const VIEW = 'Virtual Machines';
const eventful = withOrders(
  sample('reference'),
  { at: '2s', do: 'configureClusterReserve', cluster: 'HVCLUSTER01', nodes: 2 },
  { ...powerLoss('HVNODE02'), at: '10m' },
  { at: '15m', do: 'healFault', fault: 'nodePowerLoss', host: 'HVNODE02' },
  { at: '25m', do: 'injectFault', fault: 'cpuSurge', vm: 'VM-SQL01' },
);

tour('placement: load, stars and slots', async ({ page, lab, look }) => {
  await lab.runFile(eventful, 2_400_000);
  await lab.show(VIEW);
  await lab.select(VIEW, 'VM-SQL01');
  await lab.openTab('Performance');
  await lab.details.getByText(/^VM-SQL01 was on/).waitFor();
  await look('load-hour');
  await lab.act(/^Migrate/);
  await page.getByText('Rating explanation').click();
  await look('migrate-rating');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await lab.show('Hosts');
  await lab.select('Hosts', 'HVNODE01');
  await lab.openTab('Performance');
  await lab.details.getByRole('button', { name: 'Month' }).click();
  await look('load-month');
  await lab.act('Evacuate node…');
  await page.getByRole('img', { name: /stars/ }).first().waitFor();
  await look('evacuate-rating');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await lab.actIn(/CLUSTER/, 'Show cluster details');
  await lab.openTab('Properties');
  await lab.details.getByText(/free slots/).scrollIntoViewIfNeeded();
  await look('cluster-slots');
});

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  tour('placement: phone', async ({ page, lab, look }) => {
    await lab.runFile(eventful, 2_400_000);
    await showView(page, VIEW);
    await lab.row(VIEW, 'VM-SQL01').tap({ position: { x: 4, y: 10 } });
    await page.getByRole('button', { name: /^Migrate/ }).tap();
    await page.getByText('Rating explanation').tap();
    await look('phone-migrate-rating');
    await page.getByRole('button', { name: 'Cancel' }).tap();
    await lab.row(VIEW, 'VM-SQL01').tap({ position: { x: 4, y: 10 } });
    await page.getByRole('button', { name: 'Show details' }).tap();
    await lab.openTab('Performance');
    await lab.details.getByRole('figure', { name: 'CPU' }).waitFor();
    await look('phone-load');
  });
});
