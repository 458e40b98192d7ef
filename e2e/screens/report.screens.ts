import { expect } from '@playwright/test';
import { longestNames, longNames, powerLoss, sample, withOrders } from '../datacenters.ts';
import { openReport, pagesIn, readyReport } from '../report.ts';
import { PICTURES } from './contact-sheet.ts';
import { tour } from './tour.ts';

tour('report: dialog', async ({ page, lab, look }) => {
  await lab.pause();
  await lab.show('Outages');
  await openReport(lab);
  await look('report-calm');
  await page.keyboard.press('Escape');
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02', '10s')), 600_000);
  await lab
    .row('Outages', 'VM-DC02')
    .getByRole('gridcell', { name: /lost power/ })
    .click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Report on/ }).click();
  const report = await readyReport(page);
  await look('report-failover');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as Markdown' }).click();
  await (await download).saveAs(`${PICTURES}/report.md`);
  await report.getByRole('link').click();
  await page.getByRole('button', { name: 'Replay the incident' }).waitFor();
  await look('report-link');
});

tour('report: 16 virtual machines on one page', async ({ page, lab }) => {
  const losses = [1, 2, 3].map((node) => powerLoss(`HVNODE0${node}`, `${node * 3}m`));
  const repairs = losses.map((loss) => ({ ...loss, at: '12m', do: 'healFault' }));
  const file = withOrders(sample('reference'), ...losses, ...repairs);
  await page.emulateMedia({ colorScheme: 'dark' });
  for (const named of [longNames, longestNames]) {
    await lab.runFile(named(file), 1_800_000);
    const report = await openReport(lab);
    await expect(report).toContainText('08:00 to 08:30');
    for (const format of ['A4', 'Letter'])
      expect
        .soft(pagesIn(await page.pdf({ format, path: `${PICTURES}/report-${named.name}-${format}.pdf` })))
        .toBe(1);
    await page.keyboard.press('Escape');
  }
});
