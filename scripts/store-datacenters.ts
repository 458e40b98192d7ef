/**
 * Stores datacenters with a released build and keeps copies of them in released/COMMIT/stored, so that a test can prove
 * that later versions open them: `npx node scripts/store-datacenters.ts --dir dist --commit COMMIT`. Copies that are there already stay.
 * `--only WORDS` stores those with these words in their names. `profile` is what a browser keeps beside the open datacenter.
 */
import { chromium, type Page } from '@playwright/test';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import { Lab } from '../e2e/console.ts';
import { openReport } from '../e2e/report.ts';
import { scenarioIn } from '../src/testing/random-runs/case-file.ts';
import type { JournalEntry } from '../src/protocol/commands.ts';
import { toJson, type Released, type Shown } from '../src/worker/testing/stored-database.ts';
import { pathToRead } from '../src/cli/typed-path.mjs';
import { readOptions, serve } from './serve.mjs';
import { dumpDatabase, readShown } from './compatibility/storing/dump.ts';
import { commandsIn, requestFor, type ApiRequest } from './compatibility/storing/orders.ts';
import { FIXTURES, type Fixture } from './compatibility/storing/fixtures.ts';
import { storeProfile } from './compatibility/storing/profile.ts';
import { findChromium } from './toolchain.mjs';

/** The app stores a checkpoint about two seconds after an order. */
const CHECKPOINT_MS = 2_500;
/** While the clock is running, the app stores its position once a second. */
const CLOCK_MS = 1_500;

/** Random orders are often refused, and that is part of a run. Any other failed request is a mistake here. */
const send = (page: Page, request: ApiRequest): Promise<void> =>
  page.evaluate(async ({ method, path, body }) => {
    const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': crypto.randomUUID() };
    const init = { method, headers, body: JSON.stringify(body) };
    const response = await fetch(`./api/v1${path}`, init);
    const isRefused = method !== 'PUT' && [404, 409].includes(response.status);
    if (!response.headers.has('X-Failover-Lab') || !(response.ok || isRefused))
      throw new Error(`${method} ${path}: ${await response.text()}`);
  }, request);

const turnClock = (page: Page, body: object): Promise<void> =>
  send(page, { method: 'PUT', path: '/transport', body });

const advanceTo = async (lab: Lab, at: number): Promise<void> => {
  const now = (await lab.read<{ at: number }>('/datacenter/reproduction')).at;
  if (at > now) await turnClock(lab.page, { kind: 'advance', ms: at - now });
};

/** Waits for the first answer of the API: before it, the static server would get the requests. */
const ready = async (lab: Lab): Promise<void> => void (await lab.hash());

const giveAll = async (lab: Lab, commands: readonly JournalEntry[]): Promise<void> => {
  for (const command of commands) {
    await advanceTo(lab, command.at);
    await send(lab.page, requestFor(command));
  }
};

const open = async ({ page }: Lab, scenario: object): Promise<void> => {
  await send(page, { method: 'PUT', path: '/datacenter', body: { scenario } });
  await turnClock(page, { kind: 'pause' });
};

/** Opens the datacenter and gives its orders, each at its instant. */
const play = async (lab: Lab, fixture: Fixture): Promise<void> => {
  const { until, checkpointAt = until, ordersInFile, reload } = fixture;
  const file = fixture.file();
  const commands = ordersInFile ? [] : commandsIn(scenarioIn(file)).filter(({ at }) => at <= until);
  const saved = commands.filter(({ at }) => at < checkpointAt);
  // Expectations may name what the orders create.
  await open(lab, ordersInFile ? file : { ...file, orders: [], expect: [] });
  await giveAll(lab, saved);
  await advanceTo(lab, checkpointAt);
  await lab.page.waitForTimeout(CHECKPOINT_MS);
  if (reload) {
    await lab.page.reload();
    await ready(lab);
  }
  await giveAll(lab, commands.slice(saved.length));
  await advanceTo(lab, until);
};

const addBranch = async (lab: Lab, asOf: number): Promise<Shown> => {
  await send(lab.page, { method: 'POST', path: '/branches', body: { name: 'What if', asOf } });
  await turnClock(lab.page, { kind: 'pause' });
  await advanceTo(lab, 2 * asOf);
  const shown = await readShown((path) => lab.read(path));
  await send(lab.page, { method: 'POST', path: '/branches/main/switch', body: {} });
  await lab.page.waitForTimeout(CHECKPOINT_MS);
  return shown;
};

const copyLinks = async (lab: Lab, which: Fixture['links']): Promise<Released['links']> => {
  const { page } = lab;
  const hashOf = (link: string) => new URL(link).hash;
  await lab.choose('File', /^Share/);
  await page.getByRole('radio', { name: 'A link' }).check();
  await page.getByRole('dialog').getByRole('button', { name: 'Copy link' }).click();
  await page.getByText('Copied').waitFor();
  const present = hashOf(await page.evaluate(() => navigator.clipboard.readText()));
  await page.keyboard.press('Escape');
  if (which === 'present') return { present };
  const report = await openReport(lab);
  const incident = hashOf((await report.getByRole('link').getAttribute('href')) ?? '');
  await page.keyboard.press('Escape');
  return { present, incident };
};

const store = async (lab: Lab, fixture: Fixture): Promise<Released> => {
  const { page } = lab;
  await play(lab, fixture);
  const waiting = fixture.branchAt === undefined ? undefined : await addBranch(lab, fixture.branchAt);
  if (fixture.playing) {
    await turnClock(page, { kind: 'play' });
    await page.waitForTimeout(CLOCK_MS);
  }
  const database = await dumpDatabase(page);
  await turnClock(page, { kind: 'pause' });
  const shown = await readShown((path) => lab.read(path));
  const saved = await lab.read<object>('/datacenter/saved');
  return { database, shown, waiting, saved, links: fixture.links && (await copyLinks(lab, fixture.links)) };
};

const { values } = parseArgs({
  options: { dir: { type: 'string' }, commit: { type: 'string' }, only: { type: 'string', default: '' } },
});
if (!values.dir || !values.commit) {
  console.error('A build and its commit are required, for example: --dir dist --commit 7ff4477');
  process.exit(2);
}
const folder = new URL(`../released/${values.commit}/stored/`, import.meta.url);
mkdirSync(folder, { recursive: true });

const { server, port } = await serve({ ...readOptions([]), dir: pathToRead(values.dir), port: 0 });
const browser = await chromium.launch({
  executablePath: findChromium(),
  args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking'],
});
const newPage = () =>
  browser.newPage({
    baseURL: `http://127.0.0.1:${port}/`,
    permissions: ['clipboard-read', 'clipboard-write'],
  });

const keep = async (name: string, file: URL, make: () => Promise<object>): Promise<void> => {
  if (!new RegExp(values.only).test(name) || existsSync(file)) return;
  const zipped = gzipSync(toJson(await make()), { level: 9 });
  writeFileSync(file, zipped);
  console.log(`${name}: ${Math.ceil(zipped.length / 1_024)} kB`);
};

try {
  const lab = await Lab.visit(await newPage());
  await ready(lab);
  for (const fixture of FIXTURES)
    await keep(fixture.name, new URL(`${fixture.name}.json.gz`, folder), () => store(lab, fixture));
  await keep('profile', new URL('../profile.json.gz', folder), async () => storeProfile(await newPage()));
} finally {
  await browser.close();
  server.close();
}
