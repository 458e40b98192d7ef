/** What users notice of a failover, and services of one's own. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

test('given the reference datacenter, when its database fails over, then the services that need it say so everywhere @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const onOverview = page.getByRole('list', { name: 'Who works and who waits' });
  const graph = page.getByRole('figure', { name: 'Dependencies' });

  await test.step('Overview names them, and leads to their cause', async () => {
    await lab.pause();
    await expect(onOverview).not.toContainText('waiting');
    await lab.killNode('HVNODE02');
    await lab.advance(20_000);
    await onOverview
      .getByRole('button', { name: /^Intranet: Unavailable.*Waits for Order database/ })
      .click();
    await page.getByRole('button', { name: 'Show details' }).click();
    await expect(lab.details).toContainText('Intranet is unavailable because VM-SQL01 is unavailable.');
    await expect(lab.row('Services', 'Intranet')).toContainText(/\d+ waiting.*VM-SQL01 is unavailable/);
    await expect(page.getByRole('columnheader', { name: /^Cost/ })).toBeInViewport({ ratio: 1 });
    await lab.openTab('Dependencies');
    await graph.getByRole('button', { name: 'Intranet: Unavailable' }).press('ArrowRight');
    await expect(graph.getByRole('button', { name: 'Order database: Unavailable' })).toBeFocused();
    await lab.openTab('Overview');
    await expect(lab.details).toContainText('counted under Intranet and Order processing');
  });

  await test.step('afterward, Why? and the list of outages show what users noticed', async () => {
    await lab.advance(600_000);
    await expect(lab.row('Services', 'Intranet')).toContainText('Available');
    await lab.show('Outages');
    await lab.select('Outages', 'VM-SQL01');
    await expect(lab.details.getByRole('region', { name: 'What users noticed' })).toContainText(
      /Order processing: Unavailable for .* Sessions lost/,
    );
    await page.getByRole('combobox', { name: 'Type' }).selectOption('Outages of services');
    await expect(page.getByRole('row', { name: /^Intranet/ }).first()).toContainText(
      'VM-SQL01 became unavailable',
    );
  });
});
