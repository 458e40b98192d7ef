/** What a person waits for in the built app: the first grid, and an answer of the API. */
import type { Browser, Page } from '@playwright/test';
import { Lab } from '../e2e/console.ts';
import { withPage } from './chromium.ts';
import { benchFile, type Size } from './datacenter.ts';

declare global {
  var gridAt: number | undefined;
}

const GRID = '#/virtual-machines';
const MBIT = 1_000_000 / 8;

// --------------------------------------------------------------------------------------------------- cold load

/** Runs in the page before everything else: notes when the first cell of a grid is there. */
const noteGrid = () => {
  const look = () => {
    if (document.querySelector('[role=grid] [role=gridcell]')) globalThis.gridAt = performance.now();
    else requestAnimationFrame(look);
  };
  look();
};

/** 10 Mbit/s with 40 ms, also for the workers that the page starts, and a processor four times as slow. */
const throttle = async (page: Page): Promise<void> => {
  const session = await page.context().newCDPSession(page);
  const conditions = {
    offline: false,
    latency: 40,
    downloadThroughput: 10 * MBIT,
    uploadThroughput: 10 * MBIT,
  };
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', conditions);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
};

/** Milliseconds from the navigation to the first live grid, each time in a fresh profile; the median. */
export const measureColdLoad = async (browser: Browser, url: string, rounds: number): Promise<number> => {
  const times: number[] = [];
  for (let round = 0; round < rounds; round += 1)
    times.push(
      await withPage(browser, async (page) => {
        await throttle(page);
        await page.addInitScript(noteGrid);
        await page.goto(url + GRID, { waitUntil: 'commit' });
        await page.waitForFunction(() => globalThis.gridAt !== undefined);
        return page.evaluate(() => globalThis.gridAt!);
      }),
    );
  return times.sort((a, b) => a - b)[times.length >> 1];
};

// ---------------------------------------------------------------------------------------------------- the API

export const openGrid = async (page: Page, url: string): Promise<void> => {
  await page.goto(url + GRID);
  await page.getByRole('gridcell').first().waitFor();
  // The service worker controls the page a moment before it answers for the API.
  await new Lab(page).read('/datacenter');
};

/** A command and its answer, as a client sees it, one after the other; the 95th percentile in ms. */
export const measureRoundTrip = (browser: Browser, url: string, commands: number): Promise<number> =>
  withPage(browser, async (page) => {
    await openGrid(page, url);
    const times = await page.evaluate(async (count) => {
      const took: number[] = [];
      for (let i = 0; i < count; i += 1) {
        const began = performance.now();
        const order = i % 2 === 0 ? 'pause' : 'resume';
        const answer = await fetch(`api/v1/virtual-machines/vm:1/${order}`, {
          method: 'POST',
          headers: { 'Content-Type': 'application/json' },
          body: '{}',
        });
        if (answer.status !== 202) throw new Error(`${answer.status} ${await answer.text()}`);
        await answer.json();
        took.push(performance.now() - began);
      }
      return took;
    }, commands);
    return times.sort((a, b) => a - b)[Math.floor(times.length * 0.95)];
  });

export const openDatacenter = async (page: Page, size: Size): Promise<void> => {
  await page.evaluate(async (scenario) => {
    const put = async (path: string, body: unknown) => {
      const answer = await fetch(`api/v1/${path}`, {
        method: 'PUT',
        headers: { 'Content-Type': 'application/json', 'If-Match': '*' },
        body: JSON.stringify(body),
      });
      if (!answer.ok) throw new Error(`${answer.status} ${await answer.text()}`);
    };
    await put('datacenter', { scenario });
    await put('transport', { kind: 'speed', speed: 20 });
    await put('transport', { kind: 'play' });
  }, benchFile(size));
};
