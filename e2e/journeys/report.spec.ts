/** From a question in a forum to a report that a colleague replays. */
import { readFileSync } from 'node:fs';
import { expect, test, type Locator } from '@playwright/test';
import { Lab } from '../console.ts';
import { powerLoss, thousandMachines, withOrders } from '../datacenters.ts';
import { caseOf } from '../../src/testing/random-runs/case-file.ts';
import { sweptHistory } from '../../src/testing/sweep/histories.ts';
import { openReport, pagesIn } from '../report.ts';

test('given the link of a question, when its failure is reported, then the report has one page and replays in another browser', async ({
  page,
  browser,
}) => {
  const lab = await Lab.open(page, '#question=switch-failed');
  await expect(page.getByRole('region', { name: 'Question' })).toContainText('The switch failed');
  await lab.advance(125_000);
  await expect(lab.available).toContainText(/0\s*of\s4/);
  const hash = await lab.hash();

  const report = await openReport(lab);
  await expect(report).toContainText('4 of 4 machines had downtime. 4 are unavailable now.');
  await expect(report.getByRole('row', { name: /The LAN network went down/ })).toContainText('Still down');
  expect(pagesIn(await page.pdf())).toBe(1);
  await expect(report).toHaveCSS('--report-zoom', '1');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as CSV' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toMatch(/"SQL01",.*"The LAN network went down/);
  const link = await report.getByRole('link').getAttribute('href');
  await page.close();

  const other = await Lab.open(await browser.newPage(), new URL(link!).hash);
  await other.page.getByRole('button', { name: 'Replay the incident' }).click();
  await other.page.getByRole('dialog').waitFor({ state: 'hidden' });
  await other.page.getByRole('group', { name: 'Time' }).getByRole('button', { name: 'Pause' }).waitFor();
  expect(await other.seconds()).toBeLessThan(8 * 3_600 + 120);
  await other.setSpeed('max');
  await other.page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  expect(await other.hash()).toBe(hash);
  await expect(other.page.getByRole('region', { name: 'Question' })).toBeVisible();
  await other.page.close();
});

const expectOnePage = async (lab: Lab, report: Locator, name: string) => {
  for (const format of ['Letter', 'A4'])
    expect
      .soft(pagesIn(await lab.page.pdf({ format, path: test.info().outputPath(`${name}.pdf`) })), name)
      .toBe(1);
  await expect.soft(report, name).toHaveCSS('--report-zoom', '1');
  await lab.page.keyboard.press('Escape');
};

test('given random histories, then each report is one page in type of 10 pt @weekly', async ({ page }) => {
  const lab = await Lab.open(page);
  for (let number = 0; number < Number(process.env.REPORTS ?? 3); number += 1) {
    const { scenario, journal, engine } = sweptHistory(`paper-${number}`);
    await lab.runFile(caseOf(scenario, journal), engine.world.now + 1_000);
    await expectOnePage(lab, await openReport(lab), `paper-${number}`);
  }
});

test('given 1,000 machines and 40 faults and repairs, then the report is one page @weekly', async ({
  page,
}) => {
  test.slow();
  const lab = await Lab.open(page);
  const file = { ...thousandMachines(), until: '4h' };
  const orders = Array.from({ length: 20 }, (_, i) => {
    const fault = {
      ...powerLoss(`HVNODE${10 + i}`, `${1 + 9 * i}m`),
      ...(i % 4 > 0 && { fault: 'storagePathLoss' }),
    };
    return [fault, { ...fault, at: `${7 + 9 * i}m`, do: 'healFault' }];
  });
  await lab.runFile(withOrders(file, ...orders.flat()), 4 * 3_600_000);
  // The page is there before its other causes are tested.
  await lab.choose('File', /^Report/);
  const report = page.getByRole('article', { name: 'Incident report' });
  await report.waitFor({ timeout: 0 });
  await expectOnePage(lab, report, 'large');
});
