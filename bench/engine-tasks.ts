/**
 * The measures in Node that any checkout can be put to: `node bench/engine-tasks.ts TASK [CHECKOUT] [FILE]` prints the rows of one
 * as JSON. They use the processor time of the thread, which other work on the computer hardly changes, and queue entries.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Arguments from '../src/cli/arguments.ts';
import type { CliEnvironment } from '../src/cli/input.ts';
import type * as Lab from '../src/cli/lab.ts';
import type * as Continuity from '../src/cli/run-continuity.ts';
import type * as Recommend from '../src/cli/run-recommend.ts';
import { formatCount } from '../src/lib/format/format.ts';
import { companyFile, ordersFor, type CompanyEvent } from '../src/testing/datacenters/company.ts';
import type { TableJob } from '../src/plan/risks/model/table/table.ts';
import { runToCompletion } from '../src/lib/slices.ts';
import { HOUR, MINUTE, SECOND } from '../src/simulation/domain/units.ts';
import type * as Queries from '../src/simulation/engine/answers/queries.ts';
import type * as Rehearsals from '../src/simulation/engine/answers/recovery/rehearsal.ts';
import type * as Engines from '../src/simulation/engine/engine.ts';
import type * as AtRest from '../src/simulation/replay/play/repairs/at-rest.ts';
import type * as Years from '../src/plan/years/worker/play-year.ts';
import type * as Parser from '../src/simulation/scenario/parse.ts';
import type * as Churn from './play-engine.ts';
import { median, msOf, infoRow, type Row } from './row.ts';

const [task, root = join(import.meta.dirname, '..'), file] = process.argv.slice(2);

/** A module of the checkout, by the paths that it has had. */
const moduleAt = <T>(...paths: string[]): Promise<T> => {
  const found = paths.map((path) => resolve(root, path)).find((path) => existsSync(path));
  if (found === undefined) throw new Error(`${root} has no ${paths[0]}. Name a checkout of Failover Lab.`);
  return import(pathToFileURL(found).href) as Promise<T>;
};

const { benchEngine, playEngine } = await moduleAt<typeof Churn>('bench/play-engine.ts');
const { answer } = await moduleAt<typeof Queries>(
  'src/simulation/engine/answers/queries.ts',
  'src/engine/answers/queries.ts',
);

const open = async (name: string) => {
  const { createEngine } = await moduleAt<typeof Engines>('src/simulation/engine/engine.ts');
  const { parseScenario } = await moduleAt<typeof Parser>('src/simulation/scenario/parse.ts');
  const read = parseScenario(
    JSON.parse(readFileSync(resolve(root, `public/datacenters/${name}.json`), 'utf8')),
  );
  if (!read.ok) throw new Error(read.problems[0].reason);
  return createEngine(read.scenario);
};

const MIGRATIONS_IN_A_PART = 15_000;
const PARTS = 4;

/** The first part warms the compiler up, and the fastest of the others counts. */
const churn = (hosts: number, vms: number) => async (): Promise<Row[]> => {
  const engine = benchEngine({ hosts, vms });
  const partMs = Math.round((MIGRATIONS_IN_A_PART * 10_000) / vms) * SECOND;
  const times = Array.from({ length: PARTS }, () => msOf(() => playEngine(engine, { hosts, vms }, partMs)));
  const each = (1_000 * Math.min(...times.slice(1))) / MIGRATIONS_IN_A_PART;
  return [
    infoRow(`churn, ${vms} VMs, each migration`, each, 'µs', `${engine.world.nextSeq} queue entries in all`),
  ];
};

const YEARS = 100;

const years = (name: string) => async (): Promise<Row[]> => {
  const { atRest } = await moduleAt<typeof AtRest>(
    'src/simulation/replay/play/repairs/at-rest.ts',
    'src/plan/years/worker/at-rest.ts',
  );
  const { playYear } = await moduleAt<typeof Years>('src/plan/years/worker/play-year.ts');
  const base = atRest(await open(name));
  const count = name === 'reference' ? 10 * YEARS : YEARS;
  let downtimeMs = 0;
  const ms = msOf(() => {
    for (let year = 0; year < count; year += 1)
      downtimeMs += playYear(base, { seed: 'year', number: year }).machineDowntimeMs;
  });
  return [infoRow(`${count} years of ${name}.json`, ms / SECOND, 's', `${downtimeMs} ms of downtime`)];
};

/** As Overview asks while money is lost: once a second. */
const cost = async (): Promise<Row[]> => {
  const engine = benchEngine({ hosts: 400, vms: 8_000 });
  const repeated = (when: string): Row => {
    const [first, ...times] = Array.from({ length: 6 }, () => {
      engine.runUntil(engine.world.now + SECOND);
      return msOf(() => answer(engine, 'cost', {}));
    });
    const how = `median of ${times.length}, a second apart; the first took ${first.toFixed(0)} ms`;
    return infoRow(`repeated cost query, 8,000 VMs, ${when}`, median(times), 'ms', how);
  };
  engine.runUntil(3 * HOUR);
  const healthy = repeated('no incident');
  engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:1' } });
  engine.runUntil(engine.world.now + 20 * MINUTE);
  return [healthy, repeated('after a failover')];
};

const plan = async (): Promise<Row[]> => {
  const { Rehearsal } = await moduleAt<typeof Rehearsals>(
    'src/simulation/engine/answers/recovery/rehearsal.ts',
    'src/engine/answers/recovery/rehearsal.ts',
  );
  // The plan keeps its plays to itself, so they are noted as they run.
  const plays = new Set<{ work: number }>();
  // oxlint-disable-next-line typescript/unbound-method
  const { runUntil } = Rehearsal.prototype;
  Rehearsal.prototype.runUntil = function (end) {
    plays.add(this);
    runUntil.call(this, end);
  };
  const rows: Row[] = [];
  for (const lost of [0, 7, 12]) {
    const engine = await open('twelve-nodes');
    if (lost === 0) engine.order('injectFault', { fault: { kind: 'arrayDown', array: 'array:1' } });
    for (let host = 1; host <= lost; host += 1)
      engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: `host:${host}` } });
    engine.runUntil(5 * MINUTE);
    const times = Array.from({ length: 5 }, () => {
      plays.clear();
      return msOf(() => answer(engine, 'recoveryPlan', {}));
    });
    const what = `recovery plan, 120 VMs, ${lost === 0 ? 'the array is off' : `${lost} of 12 nodes are lost`}`;
    const work = [...plays].reduce((sum, play) => sum + play.work, 0);
    rows.push(
      { ...infoRow(what, median(times), 'ms', `median of ${times.length}`), must: 300, goal: 100 },
      { ...infoRow(`${what}, work`, work, 'entries', `in ${plays.size} plays`), must: 40_000 },
    );
  }
  return rows;
};

type Command = (args: Arguments.RunArguments, environment: CliEnvironment) => number | Promise<number>;

const companyOf = (machines: number): object =>
  file ? (JSON.parse(readFileSync(file, 'utf8')) as object) : companyFile(machines);

/** The table of Risks without its fixes, or the table of Continuity in a checkout that has that instead. */
const table = (machines: number) => async (): Promise<Row[]> => {
  const { parseScenario } = await moduleAt<typeof Parser>('src/simulation/scenario/parse.ts');
  const tables = await moduleAt<Partial<Record<string, (job: TableJob) => Generator<unknown>>>>(
    'src/plan/risks/worker/table/table.ts',
    'src/plan/continuity/worker/table.ts',
  );
  const read = parseScenario(companyOf(machines));
  if (!read.ok) throw new Error(read.problems[0].reason);
  const play = (tables.riskTableOf ?? tables.continuityOf)!;
  const ms = msOf(() => runToCompletion(play({ setup: read.scenario, withoutPurchases: true })));
  return [infoRow(`the table of Risks, ${formatCount(machines)} VMs`, ms, 'ms', 'once, without the start')];
};

/** A command on a company, in code that is loaded but has not run. A third argument names a file to use instead. */
const command = (words: string, machines: number, event?: CompanyEvent) => async (): Promise<Row[]> => {
  const [name, ...options] = words.split(' ');
  const { readArguments } = await moduleAt<typeof Arguments>('src/cli/arguments.ts');
  const { lab } = await moduleAt<typeof Lab>('src/cli/lab.ts');
  const { runContinuity } = await moduleAt<typeof Continuity>('src/cli/run-continuity.ts');
  const { runRecommend } = await moduleAt<typeof Recommend>('src/cli/run-recommend.ts');
  const args = [name, 'company.json', ...options];
  const read = readArguments(args);
  if (!read.ok) throw new Error(read.reason);
  const run: Command =
    { continuity: runContinuity, recommend: runRecommend }[name] ?? ((_, it) => lab(args, it));
  const bytes = Buffer.from(JSON.stringify({ ...companyOf(machines), ...(event && ordersFor(event)) }));
  const before = process.threadCpuUsage();
  const code = await run(read.value, { read: () => bytes, write: () => {}, out: () => {}, err: () => {} });
  const { user, system } = process.threadCpuUsage(before);
  const what = `${name}${event ? ` after ${event}` : ''}, ${formatCount(machines)} VMs`;
  return [infoRow(what, (user + system) / 1_000, 'ms', `once, without the start; exit code ${code}`)];
};

const RECOMMEND = 'recommend --targets standard --workers 1';

const TASKS = {
  'fire-150': command('diagnose --until 5m', 150, 'a fire'),
  'fire-1500': command('diagnose --until 5m', 1_500, 'a fire'),
  'ransomware-150': command('diagnose --until 5m', 150, 'ransomware'),
  'ransomware-1500': command('diagnose --until 5m', 1_500, 'ransomware'),
  'table-150': table(150),
  'table-1500': table(1_500),
  'continuity-15': command('continuity', 15),
  'continuity-150': command('continuity', 150),
  'recommend-15': command(RECOMMEND, 15),
  'recommend-150': command(RECOMMEND, 150),
  'churn-1024': churn(16, 1_024),
  'churn-8000': churn(400, 8_000),
  'churn-25000': churn(1_000, 25_000),
  'years-reference': years('reference'),
  'years-twelve': years('twelve-nodes'),
  cost,
  plan,
};
export type EngineTask = keyof typeof TASKS;

if (!Object.hasOwn(TASKS, task)) {
  console.error(`Name one of ${Object.keys(TASKS).join(', ')}, and then another checkout if you like.`);
  process.exit(2);
}
console.log(JSON.stringify(await TASKS[task as EngineTask]()));
