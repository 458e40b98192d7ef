/**
 * `npm run bench`: how fast the simulation and the app are, as figures beside what they must be. `--quick` measures
 * shorter and once, `--only engine,app` some of it, `--json FILE` keeps the figures.
 */
import type { Browser } from '@playwright/test';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { LIMITS } from '../scripts/size-limits.mjs';
import { pathToWrite } from '../src/cli/typed-path.mjs';
import { buildApp, weighApp } from './app-build.ts';
import { measureRoundTrip } from './app-rows.ts';
import { PAGE_MEASURES } from './console/measures.ts';
import { launchChromium, withServer } from './chromium.ts';
import { ENGINE_MEASURES } from './engine-measures.ts';
import { engineRows, frameRows, memoryRows } from './engine-rows.ts';
import { largeClusterRows } from './large-cluster.ts';
import { placementRows } from './placement-rows.ts';
import { planRows } from './plan-rows.ts';
import { promptRow } from './prompt-row.ts';
import { tableOf } from './report.ts';
import type { Row } from './row.ts';
import { disasterRows } from './disaster-rows.ts';
import { weakPointRows } from './weak-point-rows.ts';
import { chromiumRows } from './chromium-rows.ts';
import { continuityRows } from './continuity-rows.ts';

const { values } = parseArgs({
  options: {
    quick: { type: 'boolean', default: false },
    json: { type: 'string' },
    only: { type: 'string' },
  },
});
const { quick } = values;

/** What needs a browser is left out, and said so, where the machine has none. */
const inBrowser = async (measure: (browser: Browser) => Promise<Row[]>): Promise<Row[]> => {
  const browser = await launchChromium();
  if (browser === null) {
    console.error('There is no Chromium here: its rows are left out. CHROMIUM_PATH names one.');
    return [];
  }
  try {
    return await measure(browser);
  } finally {
    await browser.close();
  }
};

/** What can't be measured is told, and the rest goes on. */
const attempt = async (name: string, measure: () => Promise<Row[]>): Promise<Row[]> => {
  try {
    return await measure();
  } catch (error) {
    console.error(`${name} could not be measured: ${error instanceof Error ? error.message : String(error)}`);
    process.exitCode = 1;
    return [];
  }
};

const folder = mkdtempSync(join(tmpdir(), 'failover-lab-bench-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
let building: Promise<void> | undefined;

/** Returns the folder of the app, which is built for the first section that needs it. */
const built = async (): Promise<string> => {
  await (building ??= buildApp(folder));
  return folder;
};

const appRows = async (): Promise<Row[]> => {
  const dist = await built();
  const weight: Row = {
    what: 'JavaScript before the live picture, compressed',
    value: await weighApp(dist),
    unit: 'kB',
    better: 'less',
    must: LIMITS.script / 1_000,
    goal: null,
    how: 'as npm run size weighs it',
  };
  return [weight, ...(await withServer(dist, rowsInApp))];
};

const pageSections = Object.entries(PAGE_MEASURES).map(([name, measure]) => {
  const rows = async (browser: Browser) =>
    (await measure({ root: join(import.meta.dirname, '..'), dist: await built() }))(browser);
  return [name, () => inBrowser(rows)] as const;
});

const roundTripRow = async (browser: Browser, url: string): Promise<Row> => {
  const commands = quick ? 40 : 400;
  return {
    what: 'command through the API, round trip, 95th percentile',
    value: await measureRoundTrip(browser, url, commands),
    unit: 'ms',
    better: 'less',
    must: 50,
    goal: 20,
    how: `of ${commands} commands, one after the other`,
  };
};

/** Each in a browser of its own: one that can't be measured takes none of the others with it. */
const rowsInApp = async (url: string): Promise<Row[]> => {
  const rows: Row[] = [];
  for (const row of [roundTripRow, promptRow])
    rows.push(...(await attempt(row.name, () => inBrowser(async (browser) => [await row(browser, url)]))));
  return rows;
};

const sections: Record<string, () => Promise<Row[]>> = {
  engine: () => engineRows(quick),
  memory: () => memoryRows(quick),
  frames: () => frameRows(quick),
  plan: () => planRows(quick),
  cluster: largeClusterRows,
  placement: () => placementRows(quick),
  'weak-points': () => weakPointRows(quick),
  disasters: disasterRows,
  continuity: continuityRows,
  diagnose: async () => ENGINE_MEASURES.diagnose(),
  table: async () => ENGINE_MEASURES.table(),
  commands: async () => ENGINE_MEASURES.commands(),
  chromium: () => inBrowser((browser) => chromiumRows(browser, quick)),
  app: appRows,
  ...Object.fromEntries(pageSections),
};

const load = () => loadavg()[0].toFixed(1);
const wanted = values.only?.split(',') ?? Object.keys(sections);
const unknown = wanted.find((name) => !Object.hasOwn(sections, name));
if (unknown !== undefined) {
  console.error(`--only knows ${Object.keys(sections).join(', ')}, not ${unknown}`);
  process.exit(2);
}

const loadBefore = load();
const rows: Row[] = [];
for (const name of wanted) rows.push(...(await attempt(name, sections[name])));
const machine = `Node ${process.version}, ${cpus().length} × ${cpus()[0].model}, load ${loadBefore} before and ${load()} after`;
console.log(`${tableOf(rows)}\n\n${machine}`);
if (values.json !== undefined)
  writeFileSync(pathToWrite(values.json), `${JSON.stringify({ machine, quick, rows }, null, 2)}\n`);
