/** A cluster without an array is built, and its second server goes down before the first has caught up. */
import { expect, test } from '@playwright/test';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { newDatacenter } from '../new-datacenter.ts';

const MINUTE = 60_000;

test('given two new servers with a pool, when the second is stopped while the first is stale, then the volumes go offline, and the recovery plan brings all back @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const news = page.getByRole('region', { name: 'What is happening' });
  const carryOut = async (action: string, forecast?: RegExp) => {
    await lab.find(action);
    if (forecast) await expect(lab.form.getByText(forecast).first()).toBeVisible();
    await lab.ordered(() => page.getByRole('dialog').getByRole('button', { name: action }).click());
  };

  await test.step('the first page names the drives', async () => {
    const dialog = await newDatacenter(lab, {
      hosts: 2,
      machines: 6,
      design: 'Storage Spaces Direct',
    });
    await expect(dialog.getByText(/drives each, cloud witness$/)).toBeVisible();
    await dialog.getByRole('button', { name: 'Open My datacenter' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await expect(lab.available).toContainText(/6\s*of\s6/);
    await lab.pause();
  });

  await test.step('the first server comes back stale', async () => {
    await carryOut('Shut down HVNODE02');
    await lab.advance(24 * 60 * MINUTE);
    await carryOut('Start HVNODE02');
    await lab.advance(7 * MINUTE);
    await expect(news).toContainText('are down to the last copy of some data.');
    await expect(page.getByRole('main')).toContainText(/HVNODE02 is back, but/);
    await expect(page.getByRole('main')).toContainText(/not restart another server/);
    expect(await axeFindings(page)).toEqual([]);
  });

  await test.step('the second takes the only current copy with it', async () => {
    await carryOut('Shut down HVNODE01', /offline/);
    await lab.advance(5 * MINUTE);
    await expect(lab.available).toContainText(/(?<!\d)0\s*of\s6/);
  });

  await test.step('the plan keeps its promise', async () => {
    const plan = await lab.openPlan();
    await expect(plan.getByRole('listitem').first()).toHaveText(/^Start HVNODE01/);
    await lab.ordered(() =>
      plan
        .getByRole('button', { name: /^Only this step/ })
        .first()
        .click(),
    );
    await lab.advance(60 * MINUTE);
    await expect(lab.available).toContainText(/6\s*of\s6/);
    await expect(lab.healthyHosts).toHaveCount(2);
  });
});
