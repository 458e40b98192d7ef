/**
 * `node scripts/years.ts --years 1000`: the years of the reference datacenter, as `failover-lab years` plays them, but in one
 * thread and with a check of what must always hold at every settled instant.
 */
import { parseArgs } from 'node:util';
import { createEngine } from '../src/simulation/engine/engine.ts';
import { checkInvariants } from '../src/simulation/engine/invariants.ts';
import type { World } from '../src/simulation/engine/kernel/world.ts';
import { storedForm } from '../src/simulation/engine/stored/form.ts';
import { forecastLines } from '../src/cli/run-years.ts';
import { createYearTasks } from '../src/plan/years/worker/tasks.ts';
import { poolInThisThread } from '../src/testing/pool.ts';
import { playYears } from '../src/plan/years/worker/client.ts';
import { PRODUCT_DATACENTERS } from '../src/testing/datacenters/product-datacenters.ts';

const { values } = parseArgs({
  options: { years: { type: 'string', default: '10' }, seed: { type: 'string', default: 'year' } },
});
const years = Number(values.years);
if (!Number.isInteger(years) || years < 1) {
  console.error(`--years is ${values.years}: enter a whole number above 0`);
  process.exit(2);
}

let instants = 0;
const check = (world: World): void => {
  instants += 1;
  const wrong = checkInvariants(world);
  if (wrong.length > 0) throw new Error(wrong.join('; '));
};

const pool = poolInThisThread({ years: async () => createYearTasks(check) });
const job = { state: storedForm(createEngine(PRODUCT_DATACENTERS[0]).world), years, seed: values.seed };
try {
  const outlook = await playYears(job, {}, pool);
  console.log(
    [...forecastLines(outlook!), `${instants} settled instants checked, no invariant broken`].join('\n'),
  );
} catch (error) {
  console.error(String(error));
  process.exitCode = 1;
}
