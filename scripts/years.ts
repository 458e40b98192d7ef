/**
 * `node scripts/years.ts --years 1000`: the years of the reference datacenter, as `failover-lab years` plays them, but in one
 * thread and with a check of what must always hold at every settled instant.
 */
import { parseArgs } from 'node:util';
import { createEngine } from '../src/engine/engine.ts';
import { checkInvariants } from '../src/engine/invariants.ts';
import type { World } from '../src/engine/kernel/world.ts';
import { storedForm } from '../src/engine/stored/form.ts';
import { forecastLines } from '../src/cli/run-years.ts';
import { serveYears } from '../src/analysis/years/serve.ts';
import { inThisThread } from '../src/lib/workers/workers.ts';
import { playYearsWith } from '../src/analysis/years/share-out.ts';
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

const play = playYearsWith(
  inThisThread(() => Promise.resolve(serveYears(check))),
  1,
);
const job = { state: storedForm(createEngine(PRODUCT_DATACENTERS[0]).world), years, seed: values.seed };
try {
  const outlook = await play(job, { onProgress: () => {}, signal: new AbortController().signal });
  console.log(
    [...forecastLines(outlook!), `${instants} settled instants checked, no invariant broken`].join('\n'),
  );
} catch (error) {
  console.error(String(error));
  process.exitCode = 1;
}
