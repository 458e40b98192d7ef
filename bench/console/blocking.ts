/** How long the page cannot answer input during the steps of a first visit. Wall time: compare two builds only in turns. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { powerLoss, sample, withOrders } from '../../e2e/datacenters.ts';
import { SECOND } from '../../src/simulation/domain/units.ts';
import { withPage, withServer } from '../chromium.ts';
import { infoRow, type Row } from '../row.ts';
import { put, settled, type Measure } from './page.ts';

declare global {
  var longFrames: number[];
}

/** The browser reports only longer frames, and the time beyond counts as blocking. */
const LONG_FRAME_MS = 50;
/** How long the pointer rests on a control before the click. */
const AIM_MS = 300;

/** Runs in the page. */
const observeFrames = (): void => {
  globalThis.longFrames = [];
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) globalThis.longFrames.push(duration);
  }).observe({ type: 'long-animation-frame', buffered: true });
};

const takeFrames = (page: Page): Promise<number[]> => page.evaluate(() => globalThis.longFrames.splice(0));

/** Without a locator, whose script would be among the longest frames of the page. */
const pointAndClick = async (page: Page, selector: string, text = ''): Promise<void> => {
  const { x, y, width, height } = await page.evaluate(
    ([among, wanted]) =>
      [...document.querySelectorAll(among)]
        .find(({ textContent }) => textContent.includes(wanted))!
        .getBoundingClientRect()
        .toJSON() as DOMRect,
    [selector, text],
  );
  await page.mouse.move(x + width / 2, y + height / 2);
  await sleep(AIM_MS);
  await page.mouse.down();
  await page.mouse.up();
};

type Step = {
  what: string;
  seconds: number;
  prepare?: (page: Page) => Promise<void>;
  start?: (page: Page) => Promise<unknown>;
};

const openingView = (title: string, name: string): Step => ({
  what: `opening ${title}`,
  seconds: 3,
  prepare: settled,
  start: (page) => pointAndClick(page, `#root .app-views a[href="#/${name}"]`),
});

const STEPS: readonly Step[] = [
  { what: 'the first 4 s', seconds: 4 },
  {
    what: 'the first failover',
    seconds: 25,
    start: (page) => pointAndClick(page, 'main button', 'Cut the power'),
  },
  openingView('Hosts', 'hosts'),
  openingView('Virtual Machines', 'virtual-machines'),
  openingView('Storage', 'storage'),
  openingView('the Overview', 'overview'),
  {
    what: 'a failover of 120 machines at 5x',
    seconds: 15,
    prepare: async (page) => {
      await put(page, 'datacenter', { scenario: withOrders(sample('twelve-nodes'), powerLoss('HVNODE05')) });
      await put(page, 'transport', { kind: 'pause' });
      await put(page, 'transport', { kind: 'speed', speed: 5 });
      await sleep(3 * SECOND);
    },
    start: (page) => put(page, 'transport', { kind: 'play' }),
  },
  {
    what: 'opening the talk',
    seconds: 8,
    prepare: (page) => put(page, 'transport', { kind: 'pause' }),
    start: (page) => page.evaluate(() => (location.hash = '#/overview?story=ten-minutes-for-a-board')),
  },
];

const rowsOf = async (page: Page, { what, seconds, prepare, start }: Step): Promise<Row[]> => {
  if (prepare) await prepare(page).then(() => takeFrames(page));
  await start?.(page);
  await sleep(seconds * SECOND);
  const frames = await takeFrames(page);
  const blockingMs = frames.reduce((sum, ms) => sum + ms - LONG_FRAME_MS, 0);
  return [
    infoRow(
      `${what}: longest frame`,
      Math.max(LONG_FRAME_MS, ...frames),
      'ms',
      `${seconds} s; at least ${LONG_FRAME_MS} ms`,
    ),
    infoRow(`${what}: blocking time`, blockingMs, 'ms', `all time beyond ${LONG_FRAME_MS} ms a frame`),
  ];
};

export const blocking: Measure =
  async ({ dist }) =>
  (browser) =>
    withServer(dist, (url) =>
      withPage(browser, async (page) => {
        await page.setViewportSize({ width: 1440, height: 900 });
        await page.addInitScript(observeFrames);
        await page.goto(url, { waitUntil: 'commit' });
        const rows: Row[] = [];
        for (const step of STEPS) rows.push(...(await rowsOf(page, step)));
        return rows;
      }),
    );
