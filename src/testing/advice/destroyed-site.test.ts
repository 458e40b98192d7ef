/** Cost's figure for a destroyed site is what happens when the console breaks that site and follows its plan. */
import { expect, it } from 'vitest';
import { NO_WAY_BACK } from '../../plan/cost/model/table.ts';
import { outcomeOf } from '../../plan/cost/worker/search.ts';
import { DesignComparison } from '../../plan/cost/worker/table.ts';
import { savedAtStart } from '../../plan/risks/worker/job.ts';
import type { Fault } from '../../simulation/domain/faults.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { DAY, type SimMs } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { machineOutages } from '../../simulation/engine/business/figures/losses.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { accepted } from '../../simulation/engine/testing/run.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { SAMPLE_NAMES } from '../picture/film-cases.ts';

const siteCellOf = (scenario: Scenario) =>
  outcomeOf({ ...DesignComparison.of({ saved: savedAtStart(scenario) })!.entryOf('yours'), kind: 'site' });

/** Returns the longest downtime, from the outages of the datacenter itself. */
const playedMs = (scenario: Scenario, fault: Fault): SimMs => {
  const engine = createEngine(scenario);
  const { world } = engine;
  const running = Object.values(world.vms).flatMap((vm) => (isServing(vm) ? vm.id : []));
  accepted(engine, 'injectFault', { fault });
  const { stages, backAt } = answer(engine, 'recoveryPlan', {});
  for (const { at, name, args } of stages.flatMap((it) => (it.isForProtection ? [] : it.steps))) {
    engine.runUntil(at);
    accepted(engine, name, args);
  }
  engine.runUntil(backAt + DAY);
  const ends = machineOutages(world).flatMap(({ vm, to }) =>
    running.includes(vm) ? (to ?? NO_WAY_BACK) : [],
  );
  return Math.max(0, ...ends);
};

const firesIn = ({ sites = [] }: Scenario): Fault[] =>
  sites.length === 0
    ? [{ kind: 'datacenterDestroyed' }]
    : sites.map((_, i) => ({ kind: 'siteDestroyed', site: `site:${i + 1}` }));

const SAMPLES = SAMPLE_NAMES.filter((name) => productDatacenter(name).vms.length > 0);

it.each(SAMPLES)('given %s, when a site is destroyed, then the plan takes as long as Cost says', (name) => {
  const scenario = { ...productDatacenter(name), orders: [] };
  const played = Math.max(...firesIn(scenario).map((fault) => playedMs(scenario, fault)));
  expect(siteCellOf(scenario).downtimeMs).toBe(played);
});
