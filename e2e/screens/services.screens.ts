import { sample, withOrders } from '../datacenters.ts';
import { test } from '@playwright/test';
import { showView } from '../phone.ts';
import { openReport } from '../report.ts';
import { tour } from './tour.ts';
import { PHONE } from './windows.ts';

tour('services: at rest and in a failover', async ({ page, lab, look }) => {
  await lab.pause();
  await lab.show('Services');
  await lab.details.getByText('since the start').waitFor();
  await look('services');
  await lab.show('Overview');
  await lab.killNode('HVNODE02');
  await lab.advance(40_000);
  await page.getByRole('button', { name: /^Intranet: Unavailable/ }).waitFor();
  await look('services-overview');
  await page.getByRole('button', { name: 'Present' }).click();
  await page.getByText('business impact').waitFor();
  await look('services-stage');
  await page.keyboard.press('q');
  await lab.show('Services');
  await lab.select('Services', 'Intranet');
  await look('services-failover');
  await lab.advance(600_000);
  await lab.openTab('Dependencies');
  await look('services-dependencies');
  await lab.openTab('Outages');
  await lab.details.getByText('VM-SQL01 became unavailable').waitFor();
  await look('services-outages');
  await lab.show('Outages');
  await page.getByRole('combobox', { name: 'Type' }).selectOption('Outages of services');
  await page.getByText('VM-SQL01 became unavailable').first().waitFor();
  await look('outages-of-services');
});

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  tour('phone: services', async ({ page, look }) => {
    await showView(page, 'Services');
    await page.getByRole('row', { name: /^Intranet/ }).waitFor();
    await look('phone-services');
  });
});

tour('services: the application of a guest cluster waits for its retry', async ({ page, lab, look }) => {
  const disk = { fault: 'lunLost', lun: 'LUN-SHOPDATA' };
  const orders = [
    { at: '1m', do: 'injectFault', ...disk },
    { at: '5m', do: 'healFault', ...disk },
  ];
  await lab.runFile(withOrders(sample('fuel-company'), ...orders), 600_000);
  await lab.show('Overview');
  await page.getByRole('button', { name: /^Return to normal/ }).waitFor();
  await look('application-overview');
  await page.getByText('is unavailable').getByRole('button').click();
  await page.getByText('Application down').waitFor();
  await look('application-why');
  await openReport(lab);
  await look('application-report');
});
