/**
 * A strip for each kind of film, started by the buttons that a person would press: the middle of each scene, and the
 * ending. The clock is paused and advanced, so a slow computer makes the same strip as a fast one.
 */
import { expect, test } from '@playwright/test';
import type { Film } from '../../src/simulation/domain/film/film.ts';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';
import { send, VINFO } from '../inventories.ts';
import { settled } from '../layout.ts';
import { analyzed } from '../plan.ts';
import { writeSheet, type Picture } from './contact-sheet.ts';
import { PHONE, WINDOWS } from './windows.ts';

const press = (lab: Lab, name: string | RegExp) => lab.page.getByRole('button', { name }).first().click();

const open = (lab: Lab, name: Parameters<typeof sample>[0]) => lab.runFile(sample(name), 60_000);

const STARTS: Record<string, (lab: Lab) => Promise<unknown>> = {
  'quick migration': async (lab) => {
    await open(lab, 'reference');
    await press(lab, /^VM-SQL01/);
    await lab.page.getByRole('img', { name: /^Move here: VM-SQL01 to HVNODE03/ }).click();
  },
  'live migration': async (lab) => {
    await open(lab, 'r2-shared-volumes');
    await press(lab, 'Live migrate R2-SQL01');
  },
  'lost site': async (lab) => {
    await open(lab, 'four-in-two-sites');
    await press(lab, 'Take down Site A');
  },
  'replica failover': async (lab) => {
    await open(lab, 'replica');
    await press(lab, 'Take down Site A');
    await lab.page.getByRole('region', { name: 'Ways out' }).waitFor();
    await lab.advance(60_000);
    await press(lab, 'Fail over to the replicas…');
    await press(lab, 'Fail over 5 virtual machines');
    await lab.page
      .getByRole('main')
      .getByRole('heading', { name: /^Everyone works again in/ })
      .waitFor();
  },
  evacuation: async (lab) => {
    await open(lab, 'reference');
    await lab.show('Hosts');
    await lab.select('Hosts', 'HVNODE02');
    await lab.act('Evacuate node…');
    await lab.page.getByRole('dialog').getByRole('button', { name: 'Evacuate HVNODE02' }).click();
    await lab.show('Overview');
  },
  import: async (lab) => {
    await lab.find('Import');
    await lab.page.getByText('No export at hand?').waitFor();
    await send(lab.page, 'drop', VINFO);
    await press(lab, 'Import and find weak points');
    await analyzed(lab.page);
    await lab.pause();
    await lab.show('Overview');
    await press(lab, /^Cut the power/);
  },
};

const LOOKS = [
  { theme: 'light', size: WINDOWS.small, width: 640 },
  { theme: 'dark', size: WINDOWS.small, width: 640 },
  { theme: 'light', size: PHONE, width: 300 },
];

for (const [title, start] of Object.entries(STARTS))
  test(`ending: ${title}`, async ({ page, browser }) => {
    const lab = await Lab.open(page);
    await start(lab);
    await page.locator('.film-edge').waitFor();
    const { film } = await lab.read<{ film: Film }>('/film');
    const end = film.ending?.at ?? film.to;
    const scenes = film.scenes.filter(({ from }) => from < end);
    const instants = [...scenes.map(({ from, to }) => Math.round((from + to) / 2)), end + 1_000];
    const rows: Picture[][] = LOOKS.map(() => []);
    for (const [i, at] of instants.entries()) {
      await lab.advance(at - (instants[i - 1] ?? film.from));
      if (at > end)
        await expect(page.getByRole('region', { name: /^(Where the time went|Ways out)$/ })).toBeVisible();
      for (const [row, { theme, size }] of LOOKS.entries()) {
        await page.setViewportSize(size);
        await page.evaluate((name) => void (document.documentElement.dataset.theme = name), theme);
        await settled(page);
        rows[row].push({ title: scenes[i]?.label ?? 'Ending', png: await page.screenshot() });
      }
      await page.setViewportSize(WINDOWS.small);
    }
    const name = `sheets/ending-${title.replace(' ', '-')}`;
    await writeSheet(
      browser,
      instants.map((_, i) => [rows[0][i], rows[1][i]]),
      { name, width: LOOKS[0].width },
    );
    await writeSheet(browser, [rows[2]], { name: `${name}-phone`, width: LOOKS[2].width });
  });
