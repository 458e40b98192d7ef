import { test } from '@playwright/test';
import { connectInRun, noteOf, paneOf, typeOrders } from '../connect.ts';
import { summaryDrawn } from '../dashboard.ts';
import { Stage } from '../stage.ts';
import { tour, type Tour } from './tour.ts';
import { PHONE } from './windows.ts';

const migrateAndKill = async ({ lab, look, page }: Tour) => {
  await connectInRun(lab);
  await look('connect-empty');
  await typeOrders(lab);
  for (const [name, seconds] of [
    ['saving', 13],
    ['kept', 60],
    ['no-connection', 54],
    ['booting', 35],
    ['lost', 50],
  ] as const) {
    await lab.advance(seconds * 1_000);
    await look(`connect-${name}`);
  }
  await paneOf(page).getByRole('button', { name: 'Problems and actions' }).click();
  await noteOf(page).fill('Too long. '.repeat(21));
  await look('connect-actions');
};

tour('connect', migrateAndKill);

tour('connect: the thumbnail, other views and the stage', async ({ lab, look, page }) => {
  await connectInRun(lab);
  await typeOrders(lab);
  await lab.advance(40_000);
  await lab.show('Virtual Machines');
  await lab.select('Virtual Machines', 'VM-SQL01');
  await look('connect-machines');
  const stage = await Stage.open(page);
  await look('connect-stage');
  await paneOf(page).getByRole('button', { name: 'Disconnect' }).click();
  await stage.choose('Quick migration');
  await stage.screen.getByRole('button', { name: 'Compared' }).click();
  await look('connect-story');
  await stage.press('q');
  await summaryDrawn(lab);
  await look('connect-thumbnail');
});

test.describe('on a phone', () => {
  test.use({ viewport: PHONE });
  tour('connect on a phone', migrateAndKill);
});
