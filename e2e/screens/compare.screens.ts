import { expect } from '@playwright/test';
import { compareIn, openTwoBranches } from '../compare.ts';
import { longestNames, longNames, manyMachines, powerLoss, sample, withOrders } from '../datacenters.ts';
import { tour } from './tour.ts';

const RUN = { timeout: 30_000 };

tour('compare from why', async ({ page, lab, look }) => {
  const { time, other, result } = compareIn(lab);
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02')), 180_000);
  await page.getByRole('button', { name: /^Why was VM-SQL01 down/ }).click();
  const show = page.getByRole('button', { name: /^Show in Compare.*One more node/ });
  await expect(show).toBeVisible(RUN);
  await show.scrollIntoViewIfNeeded();
  await look('compare-why');
  await show.click();
  await time.fill('40000', RUN);
  await look('compare-one-more-node');
  await other.selectOption('Windows Server 2008 R2');
  await expect(result).toContainText('is the same for every', RUN);
  await look('compare-no-difference');
  await other.selectOption('A separate LUN');
  await expect(result).toContainText('does not apply', RUN);
  await look('compare-not-applicable');
});

tour('compare under strain', async ({ page, lab, look }) => {
  const { time, other, result } = compareIn(lab);
  const migration = { at: '4m', do: 'quickMigrate', vm: 'VM-DC01', to: 'HVNODE04' };
  const twoLost = withOrders(
    sample('reference'),
    powerLoss('HVNODE02'),
    powerLoss('HVNODE03', '30s'),
    migration,
  );
  for (const [name, file, change] of [
    ['long-names', longNames(twoLost), 'No witness'],
    ['longest-names', longestNames(twoLost), 'One more node'],
    ['many', withOrders(manyMachines(), powerLoss('HVNODE02')), 'One more node'],
  ] as const) {
    await lab.runFile(file, 300_000);
    await lab.whatIf(/^Compare/);
    await other.selectOption(change);
    await expect(result).toContainText('downtime', RUN);
    await time.fill('60000');
    await look(`compare-${name}`);
    await page.keyboard.press('Escape');
  }
});

tour('compare branches', async ({ lab, look }) => {
  await openTwoBranches(lab);
  await lab.whatIf(/^Compare/);
  await compareIn(lab).time.fill('70000', RUN);
  await look('compare-branches');
});
