/** One amount on three screens, the page for a finance director, and the figures of a story. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { openReport, pagesIn, readyReport } from '../report.ts';
import { Stage } from '../stage.ts';

test('given an outage, then its cost is the same everywhere, and the figures behind it are kept @main', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const verdict = page.getByRole('article').getByRole('heading').first();

  await test.step('Overview, report and stage show one amount', async () => {
    await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02')), 46_000);
    const figure = page.locator('.overview-figures > div', { hasText: 'Downtime cost' });
    await expect(figure).toContainText('more each hour');
    await lab.advance(300_000);
    await expect(figure).toContainText('with 1 min of recovery');
    const amount = await figure.locator('b').innerText();
    await expect(await openReport(lab)).toContainText(`The downtime cost ${amount} in lost working time`);
    await page.keyboard.press('Escape');
    const stage = await Stage.open(page);
    await expect(stage.screen).toContainText(`${amount} last outage cost`);
    await stage.press('q');
  });

  await test.step('a typed figure brings a verdict, which prints on two pages', async () => {
    await lab.show('Cost');
    await expect(verdict).toContainText('to buy and run');
    await page.getByLabel('Cost of a working hour').fill('$2m');
    await page.keyboard.press('Enter');
    await expect(verdict).toContainText('The cluster pays');
    await page.getByRole('button', { name: 'Report…' }).first().click();
    await page.getByRole('button', { name: 'Print report', disabled: false }).waitFor();
    for (const format of ['A4', 'Letter']) expect(pagesIn(await page.pdf({ format }))).toBe(2);
    await page.getByRole('checkbox', { name: 'Incident' }).check();
    await readyReport(page);
    expect(pagesIn(await page.pdf({ format: 'A4' }))).toBe(3);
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
    await expect(page.getByRole('article').first()).toContainText(`costs more than ${threshold}`);
  });
});
