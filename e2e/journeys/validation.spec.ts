/** A cluster is validated, what was found is put right, and it is validated again. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { tabTo } from '../keys.ts';

test('given a cluster, when it is validated, then the report is read by keyboard, printed, and leads to what it finds @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.pause();
  await test.step('it is read, narrowed and printed', async () => {
    await page.keyboard.press('Alt+7');
    const report = page.getByRole('article', { name: 'Validation report of HVCLUSTER01' });
    await report.waitFor();
    for (const _ of ['tree', 'hosts', 'details']) await page.keyboard.press('F6');
    await expect(page.getByRole('tab', { name: 'Validation' })).toBeFocused();
    await tabTo(page, ({ text }) => text === 'Network');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('heading', { name: 'Network', exact: true })).toBeFocused();

    await page.getByRole('checkbox', { name: 'Show only findings' }).press('Space');
    await expect(report.getByRole('heading', { name: 'Number of nodes' })).toBeHidden();
    await page.keyboard.press('Space');
    await expect(report.getByRole('heading', { name: 'Number of nodes' })).toBeVisible();

    await page.getByRole('button', { name: 'Report…' }).click();
    await page.getByRole('button', { name: 'Print report', disabled: false }).waitFor();
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('.app-window')).toBeHidden();
    await expect(page.getByRole('checkbox')).toHaveCount(0);
    expect(await report.evaluate((paper) => paper.scrollHeight - paper.clientHeight)).toBe(0);
    await page.emulateMedia({ media: 'screen' });
    await page.keyboard.press('Escape');
  });

  await test.step('Show me plays the failure of a best practice, and leaves the datacenter as it was', async () => {
    const before = await lab.hash();
    const showMe = page.getByRole('button', { name: 'Show me: Quorum configuration' });
    // With reduced motion, the dialog does not start playing.
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await showMe.press('Enter');
    const dialog = page.getByRole('dialog', { name: 'Show me: Quorum configuration' });
    await expect(dialog.getByRole('region', { name: /^Right: Broken/ })).toContainText('0 of 4 available');
    await dialog.getByRole('slider', { name: 'Time on both sides' }).press('End');
    await expect(dialog.getByRole('region', { name: /^Left: Kept/ })).toContainText('4 of 4 available');
    await page.keyboard.press('Escape');
    await expect(showMe).toBeFocused();
    expect(await lab.hash()).toBe(before);
  });

  await test.step('it leads to a node without its virtual network, and passes once that is healed', async () => {
    await lab.show('Hosts');
    const verdict = page.getByRole('article').getByRole('status');
    await page.getByRole('treeitem', { name: /^HVCLUSTER01/ }).click();
    await lab.act('Validate This Cluster');
    await expect(verdict).toContainText('The configuration is suitable for clustering.');

    await page.keyboard.press('Control+i');
    await lab.injectChosen('virtual network', { Host: 'HVNODE03' }, 'Delete the virtual network of HVNODE03');
    await page.getByRole('button', { name: 'Validate again' }).click();
    await expect(verdict).toContainText('The tests of Windows found no problem, but the best practices');
    const found = page.getByRole('listitem').filter({
      has: page.getByRole('heading', { name: 'Virtual networks on all nodes' }),
    });
    await expect(found).toContainText('HVNODE03 does not have the virtual network that virtual machines use');
    await found.getByRole('button', { name: 'HVNODE03' }).click();
    await expect(lab.row('Hosts', 'HVNODE03')).toHaveAttribute('aria-selected', 'true');

    await lab.statusBar.getByRole('button', { name: '1 active fault' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Heal everything' }).click();
    await page.keyboard.press('Escape');
    await expect(lab.statusBar).not.toContainText('active fault');
    await lab.actIn('HVCLUSTER01', 'Validate This Cluster');
    await expect(verdict).toContainText('The configuration is suitable for clustering.');
  });
});
