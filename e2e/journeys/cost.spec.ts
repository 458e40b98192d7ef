/** One amount on three screens, the page for a finance director, and the figures of a story. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { send, VINFO } from '../inventories.ts';
import { expectWithinLimits } from '../plan.ts';
import { expectFirstPage, openReport, pagesIn, readyReport } from '../report.ts';
import { Stage } from '../stage.ts';

test('given an outage, then its cost is the same everywhere, and the figures behind it are kept', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const verdict = page.locator('.planning-headline').getByRole('heading');

  await test.step('Overview, report and stage show one amount', async () => {
    await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02')), 46_000);
    const figure = page.locator('.overview-figures > div', { hasText: 'Downtime cost' });
    await expect(figure).toContainText(/now .* an hour/);
    await lab.advance(300_000);
    await expect(figure).toContainText('this outage');
    await expect(figure.locator('small')).toHaveAttribute('title', /^From [\d:]+ to [\d:]+$/);
    const amount = await figure.locator('b').innerText();
    await expect(await openReport(lab)).toContainText(`Cost of the outages${amount} `);
    await page.keyboard.press('Escape');
    const stage = await Stage.open(page);
    await expect(stage.screen).toContainText(`${amount} cost`);
    await stage.press('q');
  });

  await test.step('a typed figure brings a verdict, and a paper with Risks, which begins with one page', async () => {
    await lab.show('Cost');
    await expect(verdict).toContainText('Your four hosts cost');
    await page.getByLabel('Cost of a working hour').fill('$2m');
    await page.keyboard.press('Enter');
    await expect(verdict).toContainText('This cluster pays, but a cluster of two would save more.');
    await page.getByRole('button', { name: 'Report…' }).first().click();
    await page.getByRole('button', { name: 'Print report', disabled: false }).waitFor();
    await expectFirstPage(page);
    const pages = pagesIn(await page.pdf({ format: 'A4' }));
    await page.getByRole('checkbox', { name: 'Incident' }).check();
    await readyReport(page);
    await expectFirstPage(page);
    expect(pagesIn(await page.pdf({ format: 'A4' }))).toBeGreaterThan(pages);
    await page.keyboard.press('Escape');
  });

  await test.step('stories take the typed figure, change it in the same form, and keep their beat across a reload', async () => {
    await page.goto('./#/cost?story=ten-workloads-on-one-server&beat=9');
    const stage = new Stage(page);
    await expect(stage.sentence).toContainText('The cluster pays');
    await stage.choose('Change all figures');
    await page.getByRole('dialog').getByLabel('Cost of a working hour').fill('9.6k');
    await stage.press('Enter');
    await expect(stage.sentence).toContainText('The cluster does not pay');
    await page.reload();
    await expect(stage.sentence).toContainText('The cluster does not pay');
    await stage.choose('Does it pay?');
    await stage.screen.getByRole('button', { name: 'Does it pay?' }).click();
    const threshold = /\$[\d,]+/.exec(await stage.sentence.innerText())![0];
    await stage.press('q');
    await expect(page).toHaveURL(/#\/cost$/);
    await expect(page.getByLabel('Cost of a working hour')).toHaveValue('9,600');
    await expect(page.getByRole('group', { name: 'Break-even' })).toContainText(`Break-even: ${threshold}`);
  });
});

test('given any kind of datacenter, then Cost fits one screen, with few words and controls', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await Lab.open(page, '#/cost');
  const expectFit = async (what: string, headline: RegExp) => {
    await expect(page.locator('.planning-headline')).toContainText(headline);
    await expect(page.getByRole('group', { name: 'Break-even' })).toContainText('Yours beats');
    await expect(page.getByRole('progressbar')).toBeHidden();
    await expectWithinLimits(page, what);
  };
  await expectFit('the reference', /Your four hosts/);
  // Each has another number of hosts than the one before, which tells that the page has followed.
  const others: [string, object, RegExp][] = [
    ['two nodes', sample('two-node'), /Your two hosts/],
    ['a pool', sample('hyperconverged'), /Your four hosts/],
    ['VMware', sample('vmware-beside-hyper-v'), /Your five hosts/],
    ['replicas', sample('replica'), /Your six hosts.*than one host with a replica/],
    ['two sites', sample('four-in-two-sites'), /Your four hosts.*more a year, and avoids \$/],
  ];
  for (const [what, file, headline] of others) {
    await lab.runFile(file, 1_000);
    await expectFit(what, headline);
  }
  await send(page, 'drop', VINFO);
  await page.getByRole('button', { name: 'Import and find weak points' }).click();
  await expect(page).toHaveURL(/weak-points/);
  await lab.show('Cost');
  await page.getByText('Import: partly assumed').waitFor();
  await expectFit('an import', /Your three hosts/);
});
