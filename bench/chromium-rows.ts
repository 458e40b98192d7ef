/** The engine in Chromium: its speed in a worker against the same code in Node, and its memory. */
import type { Browser } from '@playwright/test';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { SECOND, type SimMs } from '../src/simulation/domain/units.ts';
import { withPage, withServer } from './chromium.ts';
import type { Size } from './datacenter.ts';
import { CASES, LARGEST, partsOf, sizeText } from './engine-rows.ts';
import type { Memory } from './heap.ts';
import { inChild } from './in-child.ts';
import { fastest, speedOf, type Parts, type Played } from './played.ts';
import type { Row } from './row.ts';

declare global {
  var playInWorker: (task: Parts) => Promise<Played[]>;
  var memoryInPage: (size: Size, simulatedMs: SimMs) => Memory;
}

/** Builds the page with the worker, and serves it for as long as `show` takes. */
const withEnginePage = async <T>(show: (url: string) => Promise<T>): Promise<T> => {
  const outDir = mkdtempSync(join(tmpdir(), 'failover-lab-bench-'));
  try {
    await build({
      configFile: false,
      logLevel: 'error',
      root: fileURLToPath(new URL('page', import.meta.url)),
      base: './',
      worker: { format: 'es' },
      build: { outDir, emptyOutDir: true, target: 'es2022' },
    });
    return await withServer(outDir, show);
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
};

const inWorker = (browser: Browser, url: string, task: Parts): Promise<Played[]> =>
  withPage(browser, async (page) => {
    await page.goto(url);
    return page.evaluate((given) => globalThis.playInWorker(given), task);
  });

/**
 * The rows of the engine, where people have it. Node plays the smallest datacenter in turns with the worker, so that a
 * busy moment of the machine hits both.
 */
const speedRows = async (browser: Browser, url: string, quick: boolean): Promise<Row[]> => {
  const rows: Row[] = [];
  for (const { must, goal, seconds, yardstickSeconds: _, ...size } of CASES) {
    const task = partsOf(size, seconds, quick);
    const isFirst = rows.length === 0;
    const parts: { worker: Played[]; node: Played[] } = { worker: [], node: [] };
    for (let turn = 0; turn < (quick ? 1 : 2); turn += 1) {
      if (isFirst) parts.node.push(...(await inChild('engine', task)));
      parts.worker.push(...(await inWorker(browser, url, task)));
    }
    const speed = speedOf(fastest(parts.worker));
    rows.push({
      what: `in a Chromium worker, ${sizeText(size)}`,
      value: speed,
      unit: '',
      better: 'more',
      must,
      goal,
      how: `simulated s per wall s as above, fastest of ${parts.worker.length} parts`,
    });
    if (!isFirst) continue;
    const inNode = speedOf(fastest(parts.node));
    rows.push({
      what: 'in a Chromium worker against Node',
      value: speed / inNode,
      unit: 'times',
      better: 'more',
      must: 0.7,
      goal: 0.9,
      how: `${sizeText(size)}: ${Math.round(speed)} in the worker, ${Math.round(inNode)} in Node`,
    });
  }
  return rows;
};

const memoryRow = async (browser: Browser, url: string, quick: boolean): Promise<Row> => {
  const seconds = quick ? 2_000 : 16_000;
  const { atRestMB, afterMB } = await withPage(browser, async (page) => {
    await page.goto(url);
    return page.evaluate(([size, ms]) => globalThis.memoryInPage(size, ms), [
      LARGEST,
      seconds * SECOND,
    ] as const);
  });
  return {
    what: 'engine memory above an empty worker, 25,000 VMs',
    value: afterMB,
    unit: 'MB',
    better: 'less',
    must: 150,
    goal: 60,
    how: `heap in use after collection, in Chromium, after ${seconds} s of churn; ${Math.round(atRestMB)} MB at rest`,
  };
};

export const chromiumRows = (browser: Browser, quick: boolean): Promise<Row[]> =>
  withEnginePage(async (url) => [
    ...(await speedRows(browser, url, quick)),
    await memoryRow(browser, url, quick),
  ]);
