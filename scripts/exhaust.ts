/**
 * Small worlds, exhaustively: eight faults and their heals, each when one of six things is under way, in sequences of up
 * to three on three nodes and up to four on two, with one and with two virtual machines. Prints how many there were.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import {
  FAULT_NAMES,
  newCounts,
  scenarioOfSmallWorld,
  WHEN_NAMES,
  type Broken,
  type Counts,
  type SmallWorld,
} from '../src/simulation/engine/testing/exhaust.ts';
import { caseOf } from '../src/testing/random-runs/case-file.ts';
import { shrinkCase } from '../src/testing/random-runs/shrink.ts';
import { forEachIn } from '../src/lib/workers/share-out.ts';
import { withThreads, type RunTasks } from './threads.ts';

const { values } = parseArgs({
  options: {
    workers: { type: 'string', default: String(availableParallelism()) },
    /** Shorter sequences than the whole. */
    most: { type: 'string', default: '4' },
  },
});

const most = Number(values.most);
const WORLDS: readonly SmallWorld[] = (
  [
    [3, 1, 3, '2008'],
    [3, 2, 3, '2008'],
    [2, 1, 4, '2008'],
    [2, 2, 4, '2008'],
    [3, 2, 3, '2012R2'],
    [3, 2, 3, '2025'],
    [2, 2, 3, '2025'],
  ] as const
).map(([nodes, vms, length, os]) => ({ nodes, vms, os, length: Math.min(length, most) }));

/** First steps that there may be: any fault at any of the times. */
const FIRSTS = FAULT_NAMES.length * WHEN_NAMES.length;

const add = (to: Counts, from: Counts): void => {
  from.sequences.forEach((n, length) => (to.sequences[length] = (to.sequences[length] ?? 0) + n));
  to.instants += from.instants;
  to.notUnderWay += from.notUnderWay;
  to.broken.push(...from.broken);
};

const tell = (world: SmallWorld, { steps, wrong, journal }: Broken): void => {
  console.error(`\n${steps.map(({ what, when }) => `${what} (${when})`).join(', then ')}\n  ${wrong}`);
  const shrunk = shrinkCase(caseOf(scenarioOfSmallWorld(world), journal), wrong);
  console.error(
    `  ${shrunk.commands} commands, for npm run lab -- run FILE:\n${JSON.stringify(shrunk.file)}`,
  );
};

console.log(`each step injects one of these faults, or heals it if it is active: ${FAULT_NAMES.join('; ')}`);
console.log(`times at which a step happens: ${WHEN_NAMES.join('; ')}`);
let failed = 0;
for (const world of WORLDS) {
  const began = performance.now();
  const counts = newCounts();
  await withThreads(Number(values.workers), (pool) =>
    forEachIn<RunTasks, number>(pool, 'runs', Array(FIRSTS).keys(), async (ask, first) =>
      add(counts, await ask('exhaust', [world, first])),
    ),
  );
  const lengths = counts.sequences.flatMap((n, length) => (n > 0 ? [`${n} of ${length}`] : []));
  console.log(
    `${world.nodes} nodes of ${world.os}, ${world.vms} virtual machines: sequences ${lengths.join(', ')}; ${counts.instants} settled instants; ` +
      `${counts.broken.length} broke a rule; ${((performance.now() - began) / 1_000).toFixed(0)} s`,
  );
  for (const broken of counts.broken.slice(0, 3)) tell(world, broken);
  failed += counts.broken.length;
}
process.exitCode = failed === 0 ? 0 : 1;
