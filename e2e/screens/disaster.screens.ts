import { HOUR, MINUTE } from '../../src/simulation/domain/units.ts';
import { sample, wholesalerOnFire } from '../datacenters.ts';
import { tour } from './tour.ts';

tour('disaster: a fire, and the restores from a cloud backup', async ({ page, lab, look }) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  await lab.runFile(sample('wholesaler'), 3_000);
  await button('Break something…').click();
  await page.getByRole('tab', { name: /^Disasters/ }).click();
  await look('disaster-choice');
  await button('Cancel').click();
  await lab.runFile(wholesalerOnFire(), MINUTE);
  await button(/^Start the recovery/).waitFor();
  await look('disaster-fire');
  await button('Repeat with a cloud backup').click();
  await page.getByText('Immutable cloud survived').waitFor();
  await lab.advance(MINUTE);
  await button(/^Start the recovery/).click();
  await lab.ordered(() =>
    page
      .getByRole('dialog')
      .getByRole('button', { name: /^Start the recovery/ })
      .click(),
  );
  await lab.advance(250 * HOUR);
  await look('disaster-restore');
  await lab.show('Backups');
  await look('disaster-backups');
});
