/** Losing less must not do more harm (R-1330). */
import { expect, it } from 'vitest';
import type { Fault } from '../../simulation/domain/faults.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { HOUR, SECOND } from '../../simulation/domain/units.ts';
import { diagnose } from '../../simulation/engine/answers/diagnosis/diagnose.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { checkInvariants } from '../../simulation/engine/invariants.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { sampleSize } from '../sample-size.ts';
import { checkPromises } from '../sweep/checks/promises.ts';

const stretched = (os: Scenario['clusters'][number]['os']): Scenario => {
  const scenario = structuredClone(productDatacenter('two-sites'));
  scenario.clusters[0].os = os;
  return scenario;
};

const hostsIn = ({ world }: Engine, site: string) =>
  Object.values(world.hosts).flatMap((it) => (it.site === site ? it.id : []));
const downIn = ({ world }: Engine) =>
  Object.values(world.vms).flatMap((vm) => (isServing(vm) ? [] : vm.name));
const inject = (engine: Engine, fault: Fault) => expect(engine.order('injectFault', { fault }).ok).toBe(true);
const wait = (engine: Engine, ms: number) => {
  engine.runUntil(engine.world.now + ms);
  expect(checkInvariants(engine.world)).toEqual([]);
};

it('given any stretch cluster that survives the loss of a site automatically, then it survives the loss of only its hosts', () => {
  let switched = 0;
  for (let i = 0; i < sampleSize(20, 300); i += 1) {
    const seed = `site-hosts/${i}`;
    const dice = diceOf(seed);
    const scenario = { ...stretched(dice.pick(['2012R2', '2016', '2019', '2022', '2025'] as const)), seed };
    if (dice.below(5) === 0) scenario.arrays[0].replication!.kind = 'asynchronous';
    const [whole, hosts] = [createEngine(scenario), createEngine(scenario)];
    const [site, at] = [dice.pick(['site:1', 'site:1', 'site:2'] as const), dice.below(HOUR)];
    for (const engine of [whole, hosts]) wait(engine, at);
    inject(whole, { kind: 'siteLoss', site });
    for (const host of hostsIn(hosts, site)) {
      inject(hosts, { kind: 'nodePowerLoss', host });
      wait(hosts, dice.below(2) * dice.below(400 * SECOND));
      expect(checkPromises(hosts), `seed ${seed}`).toEqual([]);
    }
    for (const engine of [whole, hosts]) wait(engine, HOUR);
    if (downIn(whole).length > 0) continue;
    expect(downIn(hosts), `seed ${seed}`).toEqual([]);
    if (site === 'site:1') switched += 1;
  }
  expect(switched).toBeGreaterThan(3);
});

it('given both hosts of a site without power, then the diagnosis never asks for an administrator, and the replication turns around', () => {
  const engine = createEngine(stretched('2025'));
  for (const host of hostsIn(engine, 'site:1')) inject(engine, { kind: 'nodePowerLoss', host });
  for (let i = 0; i < 120; i += 1) {
    wait(engine, 5 * SECOND);
    const manual = diagnose(engine.world).machines.filter(
      ({ blocker }) => blocker.kind === 'noOwner' || (blocker.kind === 'site' && !blocker.isAutomatic),
    );
    expect(manual, `at ${engine.world.now}`).toEqual([]);
  }
  expect(engine.world.arrays['array:2'].replication).toMatchObject({ to: 'array:1', suspended: false });
});

it.each(['shutDownHost', 'stopClusterService'] as const)(
  'given %s on each node of a site, then the other site takes over',
  (action) => {
    const engine = createEngine(stretched('2025'));
    for (const host of hostsIn(engine, 'site:1')) {
      expect(engine.order(action, { host }).ok).toBe(true);
      wait(engine, HOUR);
    }
    expect(downIn(engine)).toEqual([]);
  },
);
