import { manyMachines, sample } from '../datacenters.ts';
import { tour } from './tour.ts';

tour('weak points: the page, a failure, a remedy, and neutral names', async ({ page, lab, look }) => {
  const dialog = page.getByRole('dialog');
  const finished = () => page.getByText(/failures played\.$/).waitFor();
  await lab.runFile({ ...sample('reference'), assumptions: [{ topic: 'witness' }, { topic: 'nfs' }] }, 1_000);
  await lab.show('Risks');
  await finished();
  await look('weak-points');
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
  await lab.choose('File', /^Save…/);
  await dialog.getByText(/^Neutral names stand for/).waitFor();
  await look('file-save-neutral');
  await page.keyboard.press('Escape');
  await lab.runFile(manyMachines(), 1_000);
  await page.getByText(/^120 virtual machines, as it was/).waitFor();
  await finished();
  await page.getByRole('grid').last().getByRole('gridcell').nth(1).focus();
  await look('weak-points-many');
});
