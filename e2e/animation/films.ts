/** Writes `docs/failover.gif`, the animation of the README. A node of the reference datacenter loses power, its virtual machines fail over, and their users work again. A quick migration follows. */
import { writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import type { SimEventName } from '../../src/simulation/domain/events.ts';
import type { Film } from '../../src/simulation/domain/film/film.ts';
import { legAt, paceOf, type PaceLeg } from '../../src/simulation/domain/film/pace.ts';
import { createSeekableRun } from '../../src/present/story/seekable-run.ts';
import { scenarioIn } from '../../src/testing/random-runs/case-file.ts';
import { Lab } from '../console.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { settled } from '../layout.ts';
import { instantsOnMap } from '../map-film.ts';
import { gifOf, type Still } from './gif.ts';

const MOST_BYTES = 2_000_000;
const FILE = withOrders(sample('reference'), powerLoss('HVNODE02'));

/** A part of the film: a picture for every `stepMs` of simulated time from `from` on, each shown for `shownMs`. */
type Part = { from: number; stepMs: number; shownMs: number };

const partsOf = (): Part[] => {
  const reel = createSeekableRun(scenarioIn({ orders: [], ...FILE }), null);
  const { events } = reel.frameAt(300_000);
  const working = reel.work().wait!.to!;
  const times = (name: SimEventName) => events.filter(({ kind }) => kind === name).map(({ at }) => at);
  const [died, moved, back] = [
    times('vmDied')[0],
    times('groupOwnerChanged')[0],
    times('applicationReady').at(-1)!,
  ];
  return [
    { from: died - 3_000, stepMs: 150, shownMs: 100 },
    { from: died, stepMs: 250, shownMs: 130 },
    { from: moved, stepMs: 60, shownMs: 80 },
    { from: moved + 1_200, stepMs: 2_000, shownMs: 300 },
    { from: moved + 13_200, stepMs: 4_000, shownMs: 250 },
    { from: back, stepMs: 6_000, shownMs: 250 },
    { from: working, stepMs: 250, shownMs: 150 },
    { from: working + 2_500, stepMs: Infinity, shownMs: 4_000 },
  ];
};

/** The real time of the film that one picture stands for. It is shown for less, to keep the animation short. */
const FRAME = { filmMs: 450, shownMs: 300 };

/** Takes the quick migration that is offered after the failover, and follows the pace of its film. */
const migrationStills = async (lab: Lab): Promise<Still[]> => {
  const { page } = lab;
  await page.getByRole('button', { name: /^Quick migrate VM-SQL01/ }).click();
  await page.locator('.film-edge').waitFor();
  await page.mouse.move(0, 0);
  const { film } = await lab.read<{ film: Film }>('/film');
  const [legs, stills]: [PaceLeg[], Still[]] = [paceOf(film), []];
  const shoot = async (shownMs: number) => {
    await settled(page);
    stills.push({ png: await page.screenshot({ animations: 'disabled' }), shownMs });
  };
  for (let at = film.from; at < film.to;) {
    const stepMs = Math.round(FRAME.filmMs * legAt(legs, at)!.speed);
    await lab.advance(stepMs);
    at += stepMs;
    await shoot(FRAME.shownMs);
  }
  await lab.advance(2_500);
  await expect(page.getByRole('region', { name: 'Downtime of VM-SQL01' })).toContainText(/Failover\d/);
  await shoot(5_000);
  return stills;
};

test('failover.gif', async ({ page }) => {
  const shots = partsOf().flatMap(({ from, stepMs, shownMs }, i, parts) => {
    const later = Math.ceil(((parts[i + 1]?.from ?? from) - from) / stepMs) - 1;
    const instants = [from, ...Array.from({ length: Math.max(0, later) }, (_, n) => from + (n + 1) * stepMs)];
    return instants.map((at) => ({ at, shownMs }));
  });
  const lab = await Lab.visit(page);
  // The clock is paused only so that each frame is exact.
  await page.evaluate(() =>
    document.styleSheets[0].insertRule('.app-pace, [data-start-clock] { visibility: hidden }'),
  );
  const stills: Still[] = [];
  for await (const _ of instantsOnMap(
    lab,
    FILE,
    shots.map(({ at }) => at),
  ))
    stills.push({
      png: await page.screenshot({ animations: 'disabled' }),
      shownMs: shots[stills.length].shownMs,
    });
  stills.push(...(await migrationStills(lab)));
  const gif = gifOf(stills);
  expect(gif.length).toBeLessThan(MOST_BYTES);
  writeFileSync(new URL('../../docs/failover.gif', import.meta.url), gif);
  console.log(`docs/failover.gif: ${stills.length} frames, ${gif.length} bytes`);
});
