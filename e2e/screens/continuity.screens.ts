import { sample } from '../datacenters.ts';
import { analyzed, openRunbook } from '../plan.ts';
import { tour } from './tour.ts';

tour('continuity: the table, and a runbook with a step of the user', async ({ page, lab, look }) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  await lab.runFile(sample('wholesaler'), 3_000);
  await lab.show('Risks');
  await analyzed(page);
  await look('continuity');
  await openRunbook(page, 'Fire');
  await button(/Add a step/).click();
  await page.getByLabel('Step', { exact: true }).fill('Call the insurer');
  await look('continuity-own-step');
  await button('Add step').click();
  await button(/Call the insurer/).waitFor();
  await look('continuity-runbook');
});
