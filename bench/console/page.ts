/** What the measures of the console share. They use only addresses, roles and the API, so that they fit older builds, too. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { Lab } from '../../e2e/console.ts';
import { withPage, withServer } from '../chromium.ts';
import { benchFile } from '../datacenter.ts';
import type { Row } from '../row.ts';
import { goTo } from './stopwatch.ts';

/** A folder with the project, and its build. */
export type Checkout = { root: string; dist: string };

/** Prepares what a checkout needs, and returns a function that measures once. */
export type Measure = (checkout: Checkout) => Promise<(browser: Browser) => Promise<Row[]>>;

/** Requests every asset once before `show`, because the server compresses a file on its first request. */
export const withWarmServer = <T>(dist: string, show: (url: string) => Promise<T>): Promise<T> =>
  withServer(dist, async (url) => {
    for (const file of readdirSync(join(dist, 'assets'))) await (await fetch(`${url}assets/${file}`)).blob();
    return show(url);
  });

/** Opens a view in a new profile that saves data, so that no parts are loaded in the background. */
export const inView = <T>(
  browser: Browser,
  dist: string,
  hash: string,
  use: (page: Page) => Promise<T>,
): Promise<T> =>
  withServer(dist, (url) =>
    withPage(browser, async (page) => {
      page.setDefaultTimeout(120_000);
      await page.addInitScript(() =>
        Object.defineProperty(navigator, 'connection', { value: { saveData: true } }),
      );
      await page.goto(url + hash);
      await page.getByRole('timer').first().waitFor();
      return use(page);
    }),
  );

/** Waits for the end of what a first visit does in the background. Older builds have another name for it. */
export const settled = async (page: Page): Promise<void> => {
  await page.waitForFunction(
    () =>
      performance
        .getEntriesByType('mark')
        .some(({ name }) => /^all (files copied|parts requested)$/.test(name)),
    null,
    { polling: 200, timeout: 120_000 },
  );
};

export const put = async (page: Page, path: string, body: object): Promise<void> => {
  // The service worker controls the page a moment before it answers for the API.
  await new Lab(page).read('/transport');
  await page.evaluate(
    async ([address, text]) => {
      const headers = { 'Content-Type': 'application/json', 'If-Match': '*' };
      const answer = await fetch(address, { method: 'PUT', headers, body: text });
      if (!answer.ok) throw new Error(`${answer.status} ${await answer.text()}`);
    },
    [`api/v1/${path}`, JSON.stringify(body)],
  );
};

export const openLarge = async (page: Page): Promise<void> => {
  const scenario = benchFile({ hosts: 40, vms: 1_600 });
  await put(page, 'datacenter', { scenario });
  await page.getByRole('heading', { level: 1, name: scenario.name }).waitFor();
};

/** Opens Risks. For a large datacenter, it starts only at the click of a button. */
export const startRisks = async (page: Page): Promise<void> => {
  await goTo(page, '#/weak-points');
  await page.getByRole('heading', { level: 2, name: 'Risks' }).waitFor({ state: 'attached' });
  for (const button of await page.getByRole('button', { name: 'Find the weak points' }).all())
    await button.click();
};

/** The milliseconds of processor time that the main thread uses meanwhile. Other load hardly changes them. */
export const mainThreadMs = async (page: Page, meanwhile: () => Promise<unknown>): Promise<number> => {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const used = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration')!.value * 1_000;
  };
  const before = await used();
  await meanwhile();
  const ms = (await used()) - before;
  await session.detach();
  return ms;
};

export const median = (values: readonly number[]): number => {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
};
