import { PRESETS } from '../../src/simulation/domain/targets/targets.ts';
import { manyMachines, powerLoss, sample, withOrders } from '../datacenters.ts';
import { analyzed, openFold } from '../plan.ts';
import { readyReport } from '../report.ts';
import { tour } from './tour.ts';

tour('weak points: against targets, and the paper', async ({ page, lab, look }) => {
  await lab.runFile({ ...sample('reference'), targets: PRESETS.standard.targets }, 1_000);
  await lab.show('Risks');
  await analyzed(page);
  await look('weak-points-targets');
  await page.getByRole('button', { name: 'Targets…' }).click();
  await page.getByRole('table', { name: 'Targets of the datacenter' }).waitFor();
  await look('weak-points-targets-dialog');
  await page.keyboard.press('Escape');
  await lab.show('Options');
  await page.getByRole('button', { name: 'Report…' }).click();
  await readyReport(page);
  await look('report-decision');
});

tour('weak points: the page, a failure, a remedy, and neutral names', async ({ page, lab, look }) => {
  const dialog = page.getByRole('dialog');
  const finished = () => analyzed(page);
  await lab.runFile(sample('vmware-beside-hyper-v'), 1_000);
  await lab.show('Risks');
  await finished();
  await look('weak-points-clusters');
  await lab.show('Overview');
  await lab.runFile({ ...sample('reference'), assumptions: [{ topic: 'witness' }, { topic: 'nfs' }] }, 1_000);
  await lab.show('Risks');
  await finished();
  await look('weak-points');
  await openFold(page, /^All/);
  await look('weak-points-all');
  await page.getByRole('button', { name: 'Watch it: Loss of HVNODE02', exact: true }).click();
  await dialog.getByRole('button', { name: 'Go to the end' }).click();
  await dialog.getByRole('heading', { name: /available again/ }).waitFor();
  await look('weak-points-failure');
  await page.keyboard.press('Escape');
  await page
    .getByRole('button', { name: /^Compare the change/ })
    .first()
    .click();
  await dialog.getByRole('button', { name: 'Play both' }).waitFor();
  await look('weak-points-remedy');
  await page.keyboard.press('Escape');
  await lab.choose('File', /^Share/);
  await dialog.getByText(/^Neutral names stand for/).waitFor();
  await look('file-share-neutral');
  await page.keyboard.press('Escape');
  await lab.runFile(manyMachines(), 1_000);
  await openFold(page, /^All/);
  await page.getByText(/^120 virtual machines, as it was/).waitFor();
  await page.getByRole('progressbar').first().waitFor({ state: 'hidden' });
  await look('weak-points-many-all');
  await page.getByRole('grid').last().getByRole('gridcell').nth(1).focus();
  await look('weak-points-many');
});

tour('weak points: a pool that is catching up', async ({ page, lab, look }) => {
  const repair = { at: '25m', do: 'healEverything' };
  await lab.runFile(withOrders(sample('hyperconverged'), powerLoss('HVNODE01'), repair), 1_740_000);
  await lab.show('Risks');
  await analyzed(page);
  await page.getByRole('button', { name: 'See All failures' }).click();
  await page.getByRole('progressbar').first().waitFor({ state: 'hidden' });
  await look('weak-points-catching-up');
});
