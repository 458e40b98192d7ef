/** Times an answer inside the page: from the last press before it to the first frame that shows it. */
import type { Page } from '@playwright/test';

/** An element, a pattern for its text, and a selector for what must not be inside it. */
export type Sight = readonly [selector: string, pattern: string, without?: string];

declare global {
  var waitedMs: Promise<number>;
}

/** A longer wait is reported as this long. */
export const LIMIT_MS = 30_000;

/** Runs in the page. Without a press, the time counts from this call. */
export const watchFor = ([[selector, pattern, without], limitMs]: readonly [Sight, number]): void => {
  let from = performance.now();
  const watch = new AbortController();
  const options = { capture: true, signal: watch.signal };
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, (e) => (from = e.timeStamp), options);
  const isShown = (element: Element | null) =>
    element && !(without && element.querySelector(without)) && new RegExp(pattern).test(element.textContent);
  globalThis.waitedMs = new Promise((resolve) => {
    const look = () => {
      const ms = performance.now() - from;
      if (ms < limitMs && !isShown(document.querySelector(selector))) return void requestAnimationFrame(look);
      watch.abort();
      resolve(Math.min(ms, limitMs));
    };
    look();
  });
};

export const timeUntil = async (page: Page, sight: Sight, start: () => Promise<unknown>): Promise<number> => {
  await page.evaluate(watchFor, [sight, LIMIT_MS] as const);
  await start();
  return page.evaluate(() => globalThis.waitedMs);
};

export const goTo = (page: Page, hash: string): Promise<string> =>
  page.evaluate((to) => (location.hash = to), hash);
