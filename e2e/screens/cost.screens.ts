import { manyMachines } from '../datacenters.ts';
import { chooseMore, choosePreset, closeFold, compared, openFold } from '../plan.ts';
import { tour } from './tour.ts';

tour('cost: the page, its figures and the end of a story', async ({ page, lab, look }) => {
  await lab.pause();
  await lab.show('Cost');
  await compared(page);
  await look('cost-no-targets');
  await choosePreset(page, 'Standard');
  await look('cost');
  await page.getByLabel('Already owned').check();
  await page.getByText('Yours, unchanged').waitFor();
  await look('cost-owned');
  await page.getByLabel('Downtime allowed if a host or switch fails').selectOption('Zero');
  await page.getByText('Closest.').waitFor();
  await look('cost-no-design');
  for (const fold of ['Prices', 'Assumptions', 'Averages']) {
    await openFold(page, fold);
    if (fold === 'Averages') await page.getByText('Break-even').waitFor();
    await look(`cost-${fold.toLowerCase()}`);
  }
  await closeFold(page);
  await chooseMore(page, 'Change all figures…');
  await page.getByRole('dialog').getByLabel('Online sales per day').fill('48.000');
  await page.keyboard.press('Enter');
  await look('cost-figures');
  await page.getByRole('button', { name: 'Cancel' }).click();
  await lab.runFile(manyMachines(), 1_000);
  await page.getByText('How long may').waitFor();
  await choosePreset(page, 'Critical');
  await look('cost-many');
});
