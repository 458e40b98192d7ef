/** After the fact: which outages there were, why, and what else happened. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';

test('given a failure and a migration after it, when all outages are listed, then the failure is still explained, and its events are found @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  await lab.killNode('HVNODE02');
  await lab.advance(300_000);
  await expect(lab.statusBar.getByText('16 of 16 virtual machines available')).toBeVisible();
  const host = await lab.cell('Virtual Machines', 'VM-WEB02', 'Host');
  await lab.quickMigrate('VM-WEB02', host === 'HVNODE03' ? 'HVNODE04' : 'HVNODE03');
  await lab.advance(300_000);
  await lab.select('Virtual Machines', 'VM-WEB02');
  await lab.details.getByRole('tab', { name: 'Why' }).click();
  await expect(lab.details.getByText(/was unavailable .* was planned/)).toBeVisible();

  await lab.details.getByRole('button', { name: 'All outages' }).click();
  const outages = lab.grid('Outages').getByRole('row', { name: /VM-WEB02/ });
  await expect(outages).toHaveCount(2);
  await expect(outages.first()).toContainText(/Planned.*Kept.*The quick migration/);
  await expect(outages.last()).toContainText(/Unplanned.*Lost.*HVNODE02 lost power/);
  await outages.last().click();
  await expect(lab.details.getByRole('region', { name: 'What took it down' })).toContainText(
    'HVNODE02 lost power',
  );

  // By keyboard: the outage opens where its machine explains it, and a reload stays there.
  await page.keyboard.press('Enter');
  await expect(lab.details.getByRole('tab', { name: 'Why' })).toHaveAttribute('aria-selected', 'true');
  await page.reload();
  await expect(lab.details.getByRole('region', { name: 'What took it down' })).toContainText(
    'HVNODE02 lost power',
  );

  await page.keyboard.press('Alt+8');
  await page.getByRole('searchbox', { name: 'Filter' }).fill('1135');
  const events = lab.grid('Events').getByRole('row');
  await expect(events).toHaveCount(2);
  await expect(events.last()).toContainText('HVNODE02');
  await lab.details.getByRole('button', { name: 'Show HVNODE02' }).click();
  await expect(page.getByRole('heading', { level: 2, name: 'Hosts' })).toBeVisible();
});

test('given the timeline of outages, then the keyboard and a click go to an instant', async ({ page }) => {
  const lab = await Lab.open(page);
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02', '1m')), 240_000);
  await lab.show('Outages');
  const time = page.getByRole('button', { name: '08:01:00: go to event 1' });
  await time.press('Enter');
  await expect.poll(() => lab.seconds()).toBe(8 * 3_600 + 60);
  await expect(time).toBeFocused();
  await page.locator('.outage-chart-front').click();
  await expect.poll(() => lab.seconds()).toBeCloseTo(8 * 3_600 + 120, -1);
});
