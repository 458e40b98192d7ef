import { test } from '@playwright/test';
import { DASHBOARDS, showDashboard, SITUATIONS, summaryDrawn } from '../dashboard.ts';
import { importWeak } from '../inventories.ts';
import { tour } from './tour.ts';
import { PHONE } from './windows.ts';

for (const [name, situation] of Object.entries(SITUATIONS))
  tour(`dashboard: ${name}`, async ({ lab, look }) => {
    await lab.runFile(situation.file(), situation.until);
    for (const view of DASHBOARDS) {
      await showDashboard(lab, view, situation);
      await look(`dashboard-${name}-${view}`);
    }
  });

tour('dashboard: an import', async ({ lab, look }) => {
  await importWeak(lab);
  await lab.advance(1_000);
  for (const view of DASHBOARDS) {
    await showDashboard(lab, view, { selected: [1, 1, 1] });
    await look(`dashboard-import-${view}`);
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: PHONE });
  for (const name of ['migration', 'pool'] as const)
    tour(`dashboard: ${name} on a phone`, async ({ page, lab, look }) => {
      await lab.runFile(SITUATIONS[name].file(), SITUATIONS[name].until);
      for (const view of DASHBOARDS) {
        await showDashboard(lab, view, SITUATIONS[name]);
        await look(`dashboard-${name}-${view}`);
        await page.getByRole('row', { selected: true }).getByRole('gridcell').first().click();
        await summaryDrawn(lab);
        await look(`dashboard-${name}-${view}-sheet`);
        await page.keyboard.press('Escape');
      }
    });
});
