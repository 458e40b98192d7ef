/** What the console costs while the user does nothing, in processor time of all processes of the browser. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Page } from '@playwright/test';
import { Lab } from '../../e2e/console.ts';
import { SECOND } from '../../src/simulation/domain/units.ts';
import { sum } from '../../src/lib/format/numbers.ts';
import { withPage, withServer } from '../chromium.ts';
import { infoRow, type Row } from '../row.ts';
import { openLarge, put, startRisks, type Measure } from './page.ts';
import { goTo } from './stopwatch.ts';

const SECONDS = 10;
/** The browser collects garbage for some seconds after the page has become quiet. */
const SETTLING_MS = 15 * SECOND;

const rowOf = async (browser: Browser, what: string): Promise<Row> => {
  const session = await browser.newBrowserCDPSession();
  const usedMs = async () =>
    SECOND * sum((await session.send('SystemInfo.getProcessInfo')).processInfo.map(({ cpuTime }) => cpuTime));
  const before = await usedMs();
  await sleep(SECONDS * SECOND);
  return infoRow(
    `${what}, each second`,
    ((await usedMs()) - before) / SECONDS,
    'ms',
    `all processes, ${SECONDS} s`,
  );
};

/** Runs in the page. A headless browser has no hidden tabs, so this imitates one: the page is told, and its animations stop. */
const hide = (): void => {
  Object.defineProperties(document, { visibilityState: { value: 'hidden' }, hidden: { value: true } });
  document.dispatchEvent(new Event('visibilitychange'));
  for (const animation of document.getAnimations()) animation.pause();
};

const afterStart =
  (measure: (page: Page, browser: Browser) => Promise<Row[]>): Measure =>
  async ({ dist }) =>
  (browser) =>
    withServer(dist, (url) =>
      withPage(browser, async (page) => {
        await page.goto(url);
        const lab = new Lab(page);
        await lab.clock.waitFor();
        await lab.copied();
        return measure(page, browser);
      }),
    );

export const unseen = afterStart(async (page, browser) => {
  await sleep(SETTLING_MS);
  const running = await rowOf(browser, 'the browser with the Overview at 1x');
  await put(page, 'transport', { kind: 'pause' });
  await sleep(SETTLING_MS);
  const paused = await rowOf(browser, 'the browser with a paused Overview');
  await put(page, 'transport', { kind: 'play' });
  await page.evaluate(hide);
  await sleep(SETTLING_MS);
  return [running, paused, await rowOf(browser, 'the browser with a hidden tab')];
});

export const abandoned = afterStart(async (page, browser) => {
  await openLarge(page);
  await put(page, 'transport', { kind: 'pause' });
  await startRisks(page);
  await sleep(2 * SECOND);
  for (const view of ['cost', 'overview']) {
    await goTo(page, `#/${view}`);
    await sleep(2 * SECOND);
  }
  return [await rowOf(browser, 'the browser after leaving Risks and Options of 1,600 VMs')];
});
