/**
 * `node bench/compare.ts OTHER`: measures this checkout and another one in turns, and prints the median of the ratios. The
 * speed of a computer often changes more than the code does, so measuring before and after says little.
 */
import type { Browser } from '@playwright/test';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { pathToRead } from '../src/cli/typed-path.mjs';
import { launchChromium } from './chromium.ts';
import { PAGE_MEASURES } from './console/measures.ts';
import { median } from './console/page.ts';
import { ENGINE_MEASURES } from './engine-measures.ts';
import { shown } from './report.ts';
import type { Row } from './row.ts';

const USAGE = 'node bench/compare.ts OTHER_CHECKOUT [--only idle,clicks] [--rounds 3]';

const refuse = (reason: string): never => {
  console.error(`${reason}\n${USAGE}`);
  process.exit(2);
};

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    only: { type: 'string', default: Object.keys(PAGE_MEASURES).join(',') },
    rounds: { type: 'string', default: '3' },
  },
});
if (positionals.length !== 1) refuse('Name the folder of one other checkout.');
if (!/^[1-9]\d*$/.test(values.rounds))
  refuse(`--rounds must be a whole number from 1, not ${values.rounds}.`);
const roots = [join(import.meta.dirname, '..'), pathToRead(positionals[0])];
for (const root of roots)
  if (!existsSync(join(root, 'dist', 'index.html')))
    refuse(`${root} has no build. Run "npm run build" there.`);

/** Any other section is measured by the checkout's own benchmark. */
const ownSection = (root: string, name: string): Row[] => {
  const folder = mkdtempSync(join(tmpdir(), 'failover-lab-compare-'));
  try {
    const file = join(folder, 'rows.json');
    const args = ['bench/bench.ts', '--quick', '--only', name, '--json', file];
    execFileSync(process.execPath, args, { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] });
    return (JSON.parse(readFileSync(file, 'utf8')) as { rows: Row[] }).rows;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
};

const inNewBrowser = async (measure: (browser: Browser) => Promise<Row[]>): Promise<Row[]> => {
  const browser = (await launchChromium()) ?? refuse('There is no Chromium here. CHROMIUM_PATH names one.');
  try {
    return await measure(browser);
  } finally {
    await browser.close();
  }
};

const measurerOf = async (root: string, name: string): Promise<() => Promise<Row[]>> => {
  const ofEngine = Object.entries(ENGINE_MEASURES).find(([one]) => one === name)?.[1];
  if (ofEngine) return async () => ofEngine(root);
  if (!Object.hasOwn(PAGE_MEASURES, name)) return async () => ownSection(root, name);
  const measure = await PAGE_MEASURES[name]({ root, dist: join(root, 'dist') });
  return () => inNewBrowser(measure);
};

const lineOf = ({ what, unit }: Row, rounds: readonly Row[][][]): string => {
  const pairs = rounds.map((both) =>
    both.map((rows) => rows.find((row) => row.what === what)?.value ?? Number.NaN),
  );
  const [ours, theirs] = [0, 1].map((side) => median(pairs.map((pair) => pair[side])));
  if (Number.isNaN(theirs)) return `${what}: ${shown(ours)} ${unit}; the other checkout does not measure it`;
  const ratios = pairs.map(([own, other]) => own / other);
  const each = ratios.map((ratio) => ratio.toFixed(2)).join(', ');
  return `${what}: ${shown(ours)} against ${shown(theirs)} ${unit}, ${median(ratios).toFixed(2)} times (${each})`;
};

for (const name of values.only.split(',')) {
  const measurers = [await measurerOf(roots[0], name), await measurerOf(roots[1], name)];
  const rounds: Row[][][] = [];
  for (let round = 0; round < Number(values.rounds); round += 1) {
    const both: Row[][] = [];
    for (const side of round % 2 === 0 ? [0, 1] : [1, 0]) both[side] = await measurers[side]();
    rounds.push(both);
  }
  for (const row of rounds[0][0]) console.log(lineOf(row, rounds));
}
