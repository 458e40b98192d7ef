/**
 * Random datacenters under random orders and faults, every settled instant checked. Prints the seeds first, so that
 * any run can be had again: `npm run swarm -- --runs 1 --seed <seed>`, or with `--runs 0 --pools 1`.
 * What breaks a rule is shrunk to a short case for `npm run lab`. With enough runs everything that can be reached must
 * have been reached. `--sweeps` and `--sweep-minutes` add histories in which the sweep checks what the console claims.
 */
import { parseArgs } from 'node:util';
import { availableParallelism } from 'node:os';
import { PHASES } from '../src/simulation/engine/testing/phases.ts';
import { sorted, type Column } from '../src/simulation/engine/testing/tally.ts';
import { notReached } from '../src/testing/random-runs/must-reach.ts';
import {
  addResult,
  newResult,
  type Failure,
  type Share,
  type ShareResult,
} from '../src/testing/random-runs/swarm-share.ts';
import { neverJudged } from '../src/testing/sweep/counts.ts';
import { forEachIn } from '../src/lib/workers/share-out.ts';
import { withThreads, type RunTasks } from './threads.ts';

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '1000' },
    /** Runs of datacenters as large as a cluster can be. */
    full: { type: 'string', default: '0' },
    /** Runs of datacenters with Storage Spaces Direct. Default: one for every ten other runs. */
    pools: { type: 'string' },
    replicas: { type: 'string' },
    /** Runs with a rolling upgrade, which last three times as long. Default: as for pools. */
    upgrades: { type: 'string' },
    /** Runs with disasters: as many and as long as those with an upgrade. */
    disasters: { type: 'string' },
    /** Histories for the sweep. */
    sweeps: { type: 'string', default: '0' },
    /** Without `--sweeps`: sweeps new histories for so many minutes of real time. */
    'sweep-minutes': { type: 'string', default: '0' },
    /** The sweep runs only the checks with these names. */
    check: { type: 'string', multiple: true },
    /** One run repeats exactly this seed; several number it. */
    seed: { type: 'string', default: String(Date.now()) },
    minutes: { type: 'string', default: '30' },
    workers: { type: 'string', default: String(availableParallelism()) },
    'no-heal': { type: 'boolean', default: false },
  },
});

const wholeNumber = (
  name: Exclude<keyof typeof values, 'seed' | 'no-heal' | 'check'>,
  least: number,
): number => {
  const n = Number(values[name]);
  if (Number.isInteger(n) && n >= least) return n;
  console.error(`--${name} is ${values[name]}: enter a whole number from ${least}`);
  process.exit(2);
};

const runs = wholeNumber('runs', 0);
const full = wholeNumber('full', 0);
const pools = values.pools === undefined ? Math.floor(runs / 10) : wholeNumber('pools', 0);
const replicas = values.replicas === undefined ? Math.floor(runs / 10) : wholeNumber('replicas', 0);
const upgrades = values.upgrades === undefined ? Math.floor(runs / 10) : wholeNumber('upgrades', 0);
const disasters = values.disasters === undefined ? Math.floor(runs / 10) : wholeNumber('disasters', 0);
const sweeps = wholeNumber('sweeps', 0);
const sweepMs = sweeps === 0 ? wholeNumber('sweep-minutes', 0) * 60_000 : 0;
const untilMs = wholeNumber('minutes', 1) * 60_000;
const heal = !values['no-heal'];

const checks = values.check;
if (checks) {
  await import('./load-views.ts');
  const names = Object.keys((await import('../src/testing/sweep/checks.ts')).CHECKS);
  const unknown = checks.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    console.error(`--check is ${unknown}: enter one of ${names.join(', ')}`);
    process.exit(2);
  }
}

/** From so many on it is a failure when something that can happen has not. */
const ENOUGH = 10_000;
/** From so many histories on it is a failure when a kind of statement was never judged. */
const ENOUGH_SWEEPS = 5_000;
/** Small enough that the workers end together. */
const SEEDS_A_SHARE = { small: 100, full: 4, replica: 20, pool: 100, upgrade: 20, disaster: 20, sweep: 10 };

type Size = Share['size'];

const seedsOf = (count: number, size: Size, from = 0): string[] =>
  count === 1 && runs + full + pools + replicas + upgrades + disasters + sweeps === 1
    ? [values.seed]
    : Array.from(
        { length: count },
        (_, i) => `${values.seed}-${size === 'small' ? '' : `${size}-`}${from + i}`,
      );

const shares = (count: number, size: Size): Share[] => {
  const seeds = seedsOf(count, size);
  const most = SEEDS_A_SHARE[size];
  return Array.from({ length: Math.ceil(count / most) }, (_, i) => ({
    seeds: seeds.slice(i * most, (i + 1) * most),
    size,
    untilMs: size === 'upgrade' || size === 'disaster' ? 3 * untilMs : untilMs,
    heal,
    checks,
  }));
};

function* withTimedSweeps(todo: readonly Share[]): Generator<Share> {
  yield* todo;
  const until = performance.now() + sweepMs;
  for (let from = 0; performance.now() < until; from += SEEDS_A_SHARE.sweep)
    yield { seeds: seedsOf(SEEDS_A_SHARE.sweep, 'sweep', from), size: 'sweep', checks };
}

/** Failures are printed as they are found, because a swarm can take long. */
const runAll = async (todo: Iterable<Share>, workers: number): Promise<ShareResult> => {
  const total = newResult();
  await withThreads(workers, (pool) =>
    forEachIn<RunTasks, Share>(pool, 'runs', todo, async (ask, share) => {
      const result = await ask('runShare', [share]);
      addResult(total, result);
      result.failures.forEach(tell);
    }),
  );
  return total;
};

const print = (title: Column, { tally }: ShareResult) => {
  console.log(`\n${title}`);
  for (const [key, n] of sorted(tally[title])) console.log(`  ${String(n).padStart(9)}  ${key}`);
};

/** Faults down, what was under way when they happened across. */
const printFaults = ({ tally }: ShareResult) => {
  const kinds = [...new Set([...tally.faults.keys()].map((key) => key.split(' | ')[0]))].toSorted();
  console.log(`\nfaults, by what was in progress`);
  console.log(`  ${''.padEnd(22)}${PHASES.map((phase) => phase.padStart(15)).join('')}`);
  for (const kind of kinds) {
    const counts = PHASES.map((phase) => String(tally.faults.get(`${kind} | ${phase}`) ?? '-').padStart(15));
    console.log(`  ${kind.padEnd(22)}${counts.join('')}`);
  }
};

const tell = ({ seed, wrong, orders, shrunk }: Failure) => {
  console.error(`\nseed ${seed}:`);
  for (const text of wrong) console.error(`  ${text}`);
  if (shrunk === null) return;
  console.error(
    `  ${orders} orders, shrunk to ${shrunk.commands} in ${shrunk.replays} replays; for npm run lab -- run FILE:`,
  );
  console.error(JSON.stringify(shrunk.file));
};

// The long ones come first.
const all = [
  ...shares(full, 'full'),
  ...shares(pools, 'pool'),
  ...shares(replicas, 'replica'),
  ...shares(upgrades, 'upgrade'),
  ...shares(disasters, 'disaster'),
  ...shares(runs, 'small'),
];
const first = all.flatMap(({ size, seeds }) => (size === all.at(-1)!.size ? seeds : []));
if (first.length > 0)
  console.log(first.length === 1 ? `seed ${first[0]}` : `seeds ${first[0]} to ${first.at(-1)}`);
if (pools > 0 && runs > 0) console.log(`and ${pools} runs with a pool, from seed ${values.seed}-pool-0`);
if (full > 0 && runs + pools > 0) console.log(`and ${full} full-size runs, from seed ${values.seed}-full-0`);

if (sweeps > 1 || sweepMs > 0)
  console.log(
    `sweeps from seed ${values.seed}-sweep-0; to repeat one: npm run swarm -- --runs 0 --sweeps 1 --seed SEED`,
  );

const began = performance.now();
const total = await runAll(withTimedSweeps([...all, ...shares(sweeps, 'sweep')]), wholeNumber('workers', 1));
if (total.runs > 0) {
  printFaults(total);
  for (const column of ['accepted', 'refused', 'facts', 'sometimes', 'excused'] as const)
    print(column, total);
}

if (total.sweeps > 0) for (const column of ['judged', 'skipped'] as const) print(column, total);

const unjudged: string[] = [];
if (total.sweeps >= ENOUGH_SWEEPS) {
  await import('./load-views.ts');
  const { checksNamed } = await import('../src/testing/sweep/share.ts');
  unjudged.push(...neverJudged(checksNamed(checks), total.tally));
  if (unjudged.length > 0) console.log(`\nnever judged: ${unjudged.join(', ')}`);
}

const seconds = (performance.now() - began) / 1_000;
const missing = total.runs > 0 ? notReached(total.tally) : [];
if (missing.length > 0) console.log(`\nnot reached: ${missing.join(', ')}`);
const checked = [
  total.runs > 0 &&
    `${total.runs} runs, ${(total.simulatedMs / 3_600_000).toFixed(0)} simulated hours, ${total.instants} settled instants`,
  total.sweeps > 0 && `${total.sweeps} swept histories`,
].filter(Boolean);
const outcome = total.failures.length === 0 ? 'nothing is wrong' : `${total.failures.length} failed`;
console.log(`\n${checked.join(' and ')} checked in ${seconds.toFixed(1)} s: ${outcome}`);
process.exitCode =
  total.failures.length + unjudged.length === 0 && (runs < ENOUGH || missing.length === 0) ? 0 : 1;
