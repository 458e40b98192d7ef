/** From a new datacenter to a paper that a director can sign, with one fix; and that paper for each kind of design. */
import { expect, test, type Locator } from '@playwright/test';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { sample, sixteenHosts } from '../datacenters.ts';
import { send, VINFO } from '../inventories.ts';
import { expectFirstPage } from '../report.ts';

const amountIn = async (cell: Locator): Promise<number> =>
  Number((await cell.innerText()).replaceAll(/\D/g, ''));

test('given three hosts for 40 machines, when a fix is applied, then the paper has it and its price within 12 clicks', async ({
  page,
}) => {
  await Lab.saveData(page);
  await page.addInitScript(() => {
    let clicks = 0;
    addEventListener('pointerdown', () => (clicks += 1), true);
    window.print = () => void (document.documentElement.dataset.printedAfter = String(clicks));
  });
  const lab = await Lab.visit(page);
  await lab.choose('File', /^New…/);
  await page.getByRole('spinbutton', { name: 'Total' }).click();
  await page.keyboard.type('40');
  await page.getByRole('button', { name: 'Open My datacenter' }).click();
  await expect(lab.available).toContainText(/40\s*of\s40/);
  await lab.show('Risks');
  await page.locator('.risks-board .ui-primary').click();
  await page.getByRole('button', { name: /^Undo the last/ }).waitFor();
  await lab.show('Cost');
  const priceOf = (design: string) => page.locator(`main [data-design=${design}] b`);
  await expect(page.getByRole('columnheader', { name: /^Before the change/ })).toBeVisible();
  const more = (await amountIn(priceOf('open'))) - (await amountIn(priceOf('earlier')));
  await expect(page.getByRole('progressbar')).toBeHidden();
  expect(await axeFindings(page)).toEqual([]);

  await page.getByRole('button', { name: 'Report…' }).click();
  const print = page.getByRole('button', { name: 'Print report', disabled: false });
  await print.waitFor();
  const summary = page.getByRole('article', { name: 'Summary' });
  await expect(summary.getByRole('group', { name: 'Kinds of failure' })).toBeVisible();
  await expect(summary).toContainText(`$${more.toLocaleString('en-US')} more than before the change`);
  expect(await axeFindings(page)).toEqual([]);
  await expectFirstPage(page);
  await print.click();
  await expect(page.locator('html')).toHaveAttribute('data-printed-after', /^(\d|1[0-2])$/);
});

// The reference is printed in the journey of Cost.
const DESIGNS: [string, (() => object) | null][] = [
  ['a pool', () => sample('hyperconverged')],
  ['two sites', () => sample('two-sites')],
  ['VMware', () => sample('vmware-beside-hyper-v')],
  ['an import', null],
  ['16 hosts', sixteenHosts],
];

for (const [what, file] of DESIGNS)
  test(`given ${what}, then the paper begins with one page, and no type is below 10 pt`, async ({ page }) => {
    test.slow(file === sixteenHosts);
    const lab = await Lab.open(page);
    if (file) {
      await lab.runFile(file(), 1_000);
      await lab.show('Risks');
    } else {
      await send(page, 'drop', VINFO);
      await page.getByRole('button', { name: 'Import and find weak points' }).click();
      await expect(page).toHaveURL(/weak-points/);
    }
    await page.getByRole('button', { name: 'Report…' }).click();
    await page.getByRole('button', { name: 'Print report', disabled: false }).waitFor({ timeout: 0 });
    await expectFirstPage(page);
    if (!file) return;
    const advice = await page.locator('.report-first .risks-price').innerText();
    expect(advice).toMatch(/^Costs \$[\d,]+ over/);
    await page.keyboard.press('Escape');
    await expect(page.locator('.risks-card .risks-price')).toHaveText(advice);
  });

test('given a pool with a new replica site, then Compare shows the replica host, and six columns and its name fit the paper', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await Lab.open(page);
  await lab.runFile(sample('hyperconverged'), 1_000);
  await lab.show('Risks');
  await page.getByRole('button', { name: /Fix: a replica site/ }).click();
  await page
    .getByRole('region', { name: 'The chosen failure' })
    .getByRole('button', { name: 'Compare' })
    .click();
  const fixed = page.getByRole('region', { name: /^Right/ });
  await expect(fixed.locator('[data-host]', { hasText: 'HVREPLICA01' })).toBeInViewport({ ratio: 0.9 });
  await page.getByRole('dialog').getByRole('button', { name: 'Add the replica site' }).click();
  await page.getByRole('button', { name: /^A site fails.*Manual failover/ }).waitFor();
  await page.getByRole('button', { name: 'Report…' }).click();
  await page.getByRole('button', { name: 'Print report', disabled: false }).waitFor({ timeout: 0 });
  await expect(page.getByRole('article', { name: 'Summary' })).toContainText('Changed: Hyper-V Replica');
  await expectFirstPage(page);
  const summary = page.getByRole('article', { name: 'Summary' });
  await expect(summary).toContainText('Compared with a cluster of four with an array');
  await expect(summary.getByRole('columnheader', { name: /^Cluster of four/ })).toContainText(
    'With an array',
  );
  const name = summary.getByText('HVREPLICA01', { exact: true });
  // Two lines of 10 pt have more than 26 px.
  expect((await name.boundingBox())!.height).toBeLessThan(26);
  await expect(page.getByRole('row', { name: /Loss of Site A/ })).toContainText('Manual failover');
});
