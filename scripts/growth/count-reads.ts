/**
 * `node scripts/growth/count-reads.ts MACHINES…` prints, for each event, how often records are read until its recovery is
 * planned, in a company of each size. It needs a process of its own, in which every copy of a world counts.
 */
import { registerHooks } from 'node:module';
import { MINUTE } from '../../src/simulation/domain/units.ts';
import {
  COMPANY_EVENTS,
  companyFile,
  ordersFor,
  type CompanyEvent,
} from '../../src/testing/datacenters/company.ts';
import { counter } from './counted-copy.ts';

registerHooks({
  resolve: (specifier, context, next) =>
    next(
      specifier === './copy.ts' && context.parentURL?.endsWith('/kernel/lazy-copy.ts')
        ? new URL('counted-copy.ts', import.meta.url).href
        : specifier,
      context,
    ),
});

const { describeDiagnosis } = await import('../../src/simulation/engine/answers/recovery/describe.ts');
const { createEngine, restoreEngine } = await import('../../src/simulation/engine/engine.ts');
const { wholeCopy } = await import('../../src/simulation/engine/kernel/lazy-copy.ts');
const { runTimedAction } = await import('../../src/simulation/engine/wiring/by-name.ts');
const { parseScenario } = await import('../../src/simulation/scenario/parse.ts');

const readsOf = (event: CompanyEvent, machines: number): number => {
  const read = parseScenario({ ...companyFile(machines), ...ordersFor(event) });
  if (!read.ok) throw new Error(read.problems[0].reason);
  const engine = restoreEngine(wholeCopy(createEngine(read.scenario).world));
  counter.reads = 0;
  if (!runTimedAction(engine, read.scenario.orders[0]).ok) throw new Error(`${event} was refused.`);
  engine.runUntil(5 * MINUTE);
  describeDiagnosis(engine.world);
  return counter.reads;
};

const sizes = process.argv.slice(2).map(Number);
const events = Object.keys(COMPANY_EVENTS) as CompanyEvent[];
console.log(JSON.stringify(Object.fromEntries(events.map((it) => [it, sizes.map((n) => readsOf(it, n))]))));
