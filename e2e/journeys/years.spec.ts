/** From the page Options to a thousand years, in real workers. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { chooseMore, openFold } from '../plan.ts';
import { poolWorkers } from '../pool.ts';

test('given the page Options, when years are simulated and canceled, then the figures so far stay until the datacenter changes', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  await lab.pause();
  // The action that later outdates the result is not the first one.
  await lab.pauseVm('VM-LNX01');
  await page.evaluate(() => (location.hash = '#/cost'));
  const hash = await lab.hash();
  const years = await openFold(page, 'Averages');

  await test.step('figures appear while all processors work', async () => {
    await years.getByRole('button', { name: 'Simulate 1,000 years' }).click();
    await expect(years.getByRole('row', { name: /^Order processing/ })).toBeVisible();
    const processors = await page.evaluate(() => navigator.hardwareConcurrency);
    await expect.poll(() => poolWorkers(page).length).toBeGreaterThanOrEqual(processors);
  });

  await test.step('after a visit to another view, the run continues with the years that it has', async () => {
    const played = () =>
      years
        .getByRole('progressbar', { name: 'Years simulated' })
        .evaluate((bar: HTMLProgressElement) => bar.value);
    await expect.poll(played).toBeGreaterThan(0);
    const before = await played();
    await lab.show('Overview');
    await page.goBack();
    await openFold(page, 'Averages');
    expect(await played()).toBeGreaterThanOrEqual(before);
    await expect.poll(played).toBeGreaterThan(before);
  });

  await test.step('Cancel ends the run, and the datacenter is as it was', async () => {
    await years.getByRole('button', { name: 'Cancel' }).press('Enter');
    await expect(years.getByRole('status')).toHaveText(/^Canceled after \d+ of 1,000 years/);
    await expect.poll(() => poolWorkers(page).length).toBeLessThanOrEqual(2);
    expect(await lab.hash()).toBe(hash);
  });

  await test.step('the result outlives another view, but not another figure', async () => {
    await lab.show('Overview');
    await page.goBack();
    await openFold(page, 'Averages');
    await expect(years).toContainText('the average service is');
    await chooseMore(page, 'Change all figures…');
    await page.getByRole('dialog').getByRole('textbox', { name: 'Employees', exact: true }).fill('400');
    await page.keyboard.press('Enter');
    await openFold(page, 'Averages');
    await expect(years.getByRole('status')).toHaveText('The datacenter has changed since the last run.');
  });
});
