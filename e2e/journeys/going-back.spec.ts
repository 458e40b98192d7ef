import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';

test('given a failover, when it is followed again by keyboard and continued otherwise, then both histories last', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const press = (keys: string) => page.keyboard.press(keys);
  const said = (text: RegExp) => expect(lab.strip).toHaveAttribute('aria-valuetext', text);
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02')), 180_000);
  const main = await lab.hash();

  await page.goto('./#/overview?tab=charts');
  await page.locator('.performance').waitFor();
  await lab.strip.waitFor();
  await press('Shift+F6');
  await expect(lab.strip).toBeFocused();
  await press('Home');
  await said(/^08:00:00, 3 min ago\. 16 of 16/);
  await press('PageDown');
  await said(/^08:00:04, .*: HVNODE02\. 12 of 16/);
  await expect(page.getByRole('log', { name: 'Announcements' })).toContainText(/HVNODE02|VM-/);
  await expect(page.locator('.performance[aria-busy=false]')).toBeVisible();
  await expect(page.locator('.performance-chart').first()).toContainText('08:00:04');
  await press('PageDown');
  await said(/Failover began/);
  await press('Escape');
  await said(/^Now$/);

  // What is loaded through the API follows, too.
  await press('Alt+9');
  await lab
    .grid('Outages')
    .getByRole('button', { name: /08:00:04/ })
    .first()
    .click();
  await expect(lab.grid('Outages').getByText('Ongoing')).toHaveCount(4);
  await lab.strip.press('ArrowLeft');
  await said(/^08:00:03/);
  // No waiting: the rows of the later instant must be gone as soon as the time is shown.
  expect(await lab.grid('Outages').getByText('Ongoing').count()).toBe(0);
  const before = await lab.read<{ hash: string }>('/datacenter/reproduction?asOf=3000');

  await lab.show('Hosts');
  await lab.actIn('All Hosts', 'Kill a node');
  const kill = page.getByRole('button', { name: 'Kill HVNODE04' });
  const name = page.getByRole('textbox', { name: 'Name of the new branch' });
  await kill.press('Enter');
  await page
    .getByRole('dialog', { name: 'Continue from here' })
    .getByRole('button', { name: 'Cancel' })
    .click();
  expect(await lab.hash()).toBe(main);
  await expect(page.getByRole('list', { name: 'Nodes' })).toHaveAttribute('aria-busy', 'false');
  await expect(kill).toBeFocused();
  await kill.press('Enter');
  await expect(name).toBeFocused();
  await expect(page.locator('.ui-dialog', { has: page.locator('.kill-choices') })).toHaveCSS('opacity', '0');
  await expect(page.locator('.ui-dialog', { has: name })).toHaveCSS('opacity', '1');
  await page.keyboard.type('Two nodes\n');
  await expect(lab.statusBar.getByRole('status').first()).toHaveText(
    'Showing the present of the branch Two nodes',
  );
  await expect(lab.healthyHosts).toHaveCount(3);

  await press('Control+z');
  await expect(page.getByText('The last action was undone')).toBeVisible();
  expect(await lab.hash()).toBe(before.hash);

  await page.reload();
  await lab.openDatacenter('Two nodes on a shared SAS array');
  await lab.choose('File', /^Open/);
  await page
    .getByRole('button', { name: /^Open Dell/ })
    .first()
    .click();
  await lab.statusBar.getByRole('button', { name: 'Two nodes' }).press('Enter');
  await page.getByRole('button', { name: 'Delete: Before Undo' }).press('Enter');
  await press('Enter');
  await page.getByRole('button', { name: 'Rename Main' }).press('Enter');
  await page.keyboard.type('One node\n');
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText([/^One node/, /^Two nodes/]);
  await page.getByRole('button', { name: 'Switch to One node' }).press('Enter');
  await expect.poll(() => lab.hash()).toBe(main);
});
