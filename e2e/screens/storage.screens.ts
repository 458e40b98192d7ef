import { longNames, powerLoss, sample, withOrders } from '../datacenters.ts';
import { tour } from './tour.ts';

tour('storage: LUNs and arrays', async ({ page, lab, look }) => {
  await lab.pause();
  await lab.show('Storage');
  await lab.openTab('Properties');
  await lab.details.getByRole('heading', { name: 'Ownership' }).waitFor();
  await look('storage');
  const lost = { at: '1s', do: 'injectFault', fault: 'lunLost', lun: 'LUN-WEB01' };
  await lab.runFile(longNames(withOrders(sample('reference'), lost, powerLoss('HVNODE02'))), 13_000);
  await lab.row('Storage', 'LUN-EX01').click({ button: 'right' });
  await look('storage-trouble-menu');
  await page.keyboard.press('Escape');
  await page.getByRole('treeitem', { name: /^MD3000i/ }).click();
  await look('storage-array');
  await lab.runFile(longNames(sample('r2-shared-volumes')), 600_000);
  await lab.row('Storage', 'Volume1').dblclick();
  await look('storage-shared-volume');
  await lab.openTab('Performance');
  await look('storage-performance');
  await lab.openTab('Events');
  await look('storage-events');
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02')), 60_000);
  await page.goto('./#/storage?in=host:2');
  await page.getByRole('button', { name: 'Show all LUNs' }).waitFor();
  await look('storage-empty');
});
