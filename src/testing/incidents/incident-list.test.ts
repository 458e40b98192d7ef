/** All views tell the same incident, and nothing changes one that has ended. */
import { describe, expect, it } from 'vitest';
import type { VmId } from '../../simulation/domain/ids.ts';
import { incidentText } from '../../simulation/domain/outages/incident-text.ts';
import { MINUTE, SECOND, DAY } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { NOTICED_MS } from '../../simulation/engine/business/services/slowness.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { RANDOM_ACTION_NAMES, ACTION_GENERATORS } from '../../simulation/engine/testing/random-actions.ts';
import { randomScenario } from '../../simulation/engine/testing/random-scenario.ts';
import { vmNamed } from '../../simulation/engine/testing/run.ts';
import { consoleOf, openDatacenter, type Opened } from '../../console/view-models/testing/datacenter.ts';
import type { CommandName } from '../../simulation/protocol/commands.ts';
import { PRODUCT_DATACENTERS, productDatacenter } from '../datacenters/product-datacenters.ts';
import { sampleSize } from '../sample-size.ts';

/** What the API says. */
const figuresOf = ({ engine }: Opened) => {
  const { from, to, planned, waitMs } = answer(engine, 'currentIncident', {})!;
  const cost = answer(engine, 'cost', {});
  return { from, to, planned, waitMs, cost: { from: cost.from, total: cost.total } };
};

it('given machines that a restart left off, when another is saved an hour later, then the wait stays theirs', () => {
  const opened = consoleOf(createEngine(productDatacenter('vmware-beside-hyper-v')));
  const { engine } = opened;
  const host = Object.values(engine.world.hosts).find(({ name }) => name === 'ESX02')!.id;
  opened.after(SECOND);
  expect(engine.order('restartHost', { host } as never)).toMatchObject({ ok: true });
  opened.after(60 * MINUTE);
  const before = answer(engine, 'currentIncident', {})!;
  expect(before.to).toBeNull();
  const vm = Object.values(engine.world.vms).find(({ name }) => name === 'HV-WEB')!.id;
  expect(engine.order('saveVm', { vm })).toMatchObject({ ok: true });
  opened.after(SECOND);
  expect(answer(engine, 'currentIncident', {})).toMatchObject({
    from: before.from,
    waitMs: before.waitMs + SECOND,
  });
});

describe('given a node that was killed, and its failover is over', () => {
  const afterFailover = (name: 'reference' | 'r2-shared-volumes') => {
    const opened = openDatacenter(name);
    opened.after(SECOND);
    const hit = [...opened.engine.world.hosts['host:2'].vms];
    opened.inject({ kind: 'nodePowerLoss', host: 'host:2' });
    opened.after(7 * MINUTE);
    const before = figuresOf(opened);
    expect(before).toMatchObject({
      from: SECOND,
      cost: { from: SECOND },
      planned: false,
    });
    const order = (action: CommandName, args: object) =>
      expect(opened.engine.order(action, args as never)).toMatchObject({ ok: true });
    const elsewhere = (vm: VmId) => (opened.engine.world.vms[vm].lastHost === 'host:1' ? 'host:3' : 'host:1');
    return { opened, before, hit, order, elsewhere };
  };

  it('when one of its machines is live migrated, then the figures stay, at each instant', () => {
    const { opened, before, hit, order, elsewhere } = afterFailover('r2-shared-volumes');
    order('liveMigrate', { vm: hit[0], to: elsewhere(hit[0]) });
    for (let i = 0; i < 150; i += 1) {
      opened.after(400);
      expect(figuresOf(opened)).toEqual(before);
    }
    expect(answer(opened.engine, 'incidents', {}).map(({ planned }) => planned)).toEqual([false]);
  });

  it('when one is quick migrated, then that is the next incident, and the failure stays in the list', () => {
    const { opened, before, order, elsewhere } = afterFailover('reference');
    const from = opened.engine.world.now;
    const vm = vmNamed(opened.engine, 'VM-SQL01');
    order('quickMigrate', { vm, to: elsewhere(vm) });
    opened.after(10 * SECOND);
    const during = figuresOf(opened);
    expect(during.from).toBeGreaterThanOrEqual(from);
    expect(during).toMatchObject({
      cost: { from: during.from },
      planned: true,
    });
    opened.after(5 * MINUTE);
    const { cost: _, ...failure } = before;
    expect(answer(opened.engine, 'incidents', {})).toMatchObject([
      { from: during.from, planned: true },
      failure,
    ]);
  });

  it('when a service is removed and another takes its name, then the incident keeps its cost and the number of its services', () => {
    const { opened, before, hit, order } = afterFailover('reference');
    const services = () => answer(opened.engine, 'currentIncident', {})?.services;
    expect(services()).toEqual(expect.arrayContaining(['Order processing']));
    const count = services()?.length;
    order('removeService', { service: 'Order processing' });
    order('addService', { name: 'Order processing', vms: [hit[0]], users: 500 });
    expect(figuresOf(opened)).toEqual(before);
    expect(services()).toHaveLength(count!);
    expect(services()).toContain('Order processing (removed)');
  });

  it('when 67 minutes pass, then both figures stay', () => {
    const { opened, before } = afterFailover('reference');
    opened.after(67 * MINUTE);
    expect(figuresOf(opened)).toEqual(before);
  });
});

it('given failures that are days apart, then the list has each once, newest first', () => {
  const { engine, after, inject } = openDatacenter('reference');
  const starts = [DAY, 10 * MINUTE, DAY - 11 * MINUTE, 9 * DAY].map((ms) => {
    const at = engine.world.now;
    inject({ kind: 'controllerFailover', array: 'array:1', controller: 'A' });
    after(MINUTE);
    engine.order('healEverything', {});
    after(ms - MINUTE);
    return at;
  });
  const failures = answer(engine, 'incidents', {}).map(({ from }) => from);
  expect(failures).toEqual(starts.toReversed());
});

it('given a drain by live migration, then its pauses are no incident', () => {
  const { engine, after } = openDatacenter('r2-shared-volumes');
  engine.order('startMaintenanceMode', { host: 'host:2' } as never);
  after(10 * MINUTE);
  expect(answer(engine, 'outages', {}).outages.length).toBeGreaterThan(1);
  expect([answer(engine, 'currentIncident', {}), answer(engine, 'incidents', {})]).toEqual([null, []]);
});

it('given two nodes that fail one after the other, then the incident and the headline name both', () => {
  const opened = openDatacenter('reference');
  opened.inject({ kind: 'nodePowerLoss', host: 'host:2' });
  opened.after(MINUTE);
  opened.inject({ kind: 'nodePowerLoss', host: 'host:3' });
  opened.after(5 * MINUTE);
  const { cause, waitMs, from, to } = answer(opened.engine, 'currentIncident', {})!;
  expect(cause).toBe('HVNODE02 lost power. HVNODE03 lost power');
  expect(waitMs).toBeLessThan(to! - from);
  expect(opened.overviewHeadline().detail).toMatch(/^HVNODE02 and HVNODE03 lost power, and \d machines /);
});

it('given a machine that is still down after others are back, then wait and cost each name what they cover', () => {
  const { engine, inject, after } = openDatacenter('reference');
  inject({ kind: 'nodePowerLoss', host: 'host:2' });
  after(MINUTE);
  const incident = answer(engine, 'currentIncident', {})!;
  const late = { ...incident, unavailable: incident.vms.slice(0, 1), waitMs: 5 * SECOND };
  expect(incidentText(late, (at) => `second ${at / SECOND}`, String)).toContain(
    'is still unavailable. It has been unavailable for 5 s. Cost so far: ',
  );
});

it('given three faults that are repaired at once, then Why? lists all repairs', () => {
  const { engine, inject, after } = openDatacenter('two-sites');
  const { world } = engine;
  const vm = vmNamed(engine, 'VM-EX01');
  const network = Object.values(world.networks).find(({ name }) => name === 'Heartbeat')!.id;
  inject({ kind: 'networkDown', network });
  after(100 * SECOND);
  inject({ kind: 'siteLinkLoss', siteLink: 'siteLink:1' });
  after(10 * SECOND);
  inject({ kind: 'partition', host: world.vms[vm].lastHost });
  after(100 * SECOND);
  for (const { id } of Object.values(world.faults).toReversed()) engine.order('healFault', { fault: id });
  after(10 * MINUTE);
  const { recovery } = answer(engine, 'why', { vm })!;
  expect(recovery.filter(({ kind }) => kind === 'faultHealed')).toHaveLength(3);
});

it('given a node that is quarantined, then the cause of its planned migrations is the quarantine', () => {
  const { engine, after, inject } = openDatacenter('cloud-witness');
  for (let i = 0; i < 3; i += 1) {
    inject({ kind: 'clusterServiceKill', host: 'host:2' });
    after(5 * MINUTE);
  }
  const [{ planned, cause }] = answer(engine, 'outages', {}).outages;
  expect([planned, cause]).toEqual([true, expect.stringContaining('is quarantined')]);
});

it('given people who wait for a machine that is off, when a node fails, then one incident has the services of both', () => {
  const { engine, after, inject } = openDatacenter('reference');
  engine.order('turnOffVm', { vm: vmNamed(engine, 'VM-FS01') });
  after(2 * MINUTE);
  inject({ kind: 'nodePowerLoss', host: 'host:2' });
  after(10 * MINUTE);
  expect(answer(engine, 'currentIncident', {})?.services.toSorted()).toEqual([
    'Files',
    'Intranet',
    'Order database',
    'Order processing',
    'Till import',
  ]);
});

it('given a freeze of 3 s, when a planned move follows it, then the wait of the incident has both', () => {
  const { engine, after, inject } = openDatacenter('reference');
  const vm = vmNamed(engine, 'VM-SQL01');
  inject({ kind: 'arrayDown', array: 'array:1' });
  after(3 * SECOND);
  expect(engine.order('healFault', { fault: 'fault:1' })).toMatchObject({ ok: true });
  expect(engine.order('quickMigrate', { vm, to: 'host:4' })).toMatchObject({ ok: true });
  after(10 * MINUTE);
  const move = answer(engine, 'outages', {}).outages.find(({ planned }) => planned)!;
  expect(move.from).toBe(3 * SECOND);
  expect(answer(engine, 'currentIncident', {})?.waitMs).toBe(3 * SECOND + move.ms);
});

it('given a machine whose host loses power while it is saved, then it is down and not stopped on purpose', () => {
  const { engine, after, inject, explanations } = openDatacenter('reference');
  const vm = vmNamed(engine, 'VM-EX01');
  engine.order('saveVm', { vm });
  after(10 * SECOND);
  inject({ kind: 'nodePowerLoss', host: engine.world.vms[vm].lastHost });
  after(7 * MINUTE);
  expect(explanations()).toContain('It failed while being saved');
  expect(answer(engine, 'recoveryPlan', {}).back).toEqual([vm]);
});

it('given machines that died with their host and others that are paused for the same volume, then only the paused ones are said to continue', () => {
  const { engine, after, inject, troubles } = openDatacenter('cloud-witness');
  inject({ kind: 'nodePowerLoss', host: 'host:2' });
  after(100 * SECOND);
  inject({ kind: 'arrayDown', array: 'array:1' });
  after(10 * MINUTE);
  const paused = Object.values(engine.world.vms).filter(({ phase }) => phase.kind === 'paused');
  expect(paused.length).toBeGreaterThan(0);
  const [{ reason }, ...others] = troubles().filter(({ claim }) => claim);
  expect(others).toEqual([]);
  expect(reason).toMatch(
    new RegExp(
      `\\. ${paused.length} virtual machines are Paused-Critical\\. If .*, they will continue without a restart`,
    ),
  );
});

/** Actions on the machines of an incident, which are drawn more often than the others. */
const LIKELY: readonly CommandName[] = [
  'quickMigrate',
  'liveMigrate',
  'turnOffVm',
  'startVm',
  'configureVm',
  'deleteVm',
  'cloneVm',
  'updateCluster',
];
/** New figures price an incident again, and the users and shares of services are such figures. */
const REPRICING: readonly CommandName[] = ['configureMoney', 'changeService'];
const ACTIONS = RANDOM_ACTION_NAMES.filter((name) => !REPRICING.includes(name));

const checkHistory = (seed: string): number => {
  const dice = diceOf(seed);
  const scenario = dice.roll() < 0.6 ? { ...dice.pick(PRODUCT_DATACENTERS), seed } : randomScenario(seed);
  const engine = createEngine({ ...scenario, orders: [] });
  const ended = new Map<string, object>();

  for (let step = 0; step < 10; step += 1) {
    const name = dice.pick([
      ...(['injectFault', 'injectFault', 'healFault'] as const),
      dice.pick(LIKELY),
      dice.pick(LIKELY),
      dice.pick(ACTIONS),
    ]);
    const order = ACTION_GENERATORS[name](engine, dice);
    if (order) engine.order(order.name, order.args as never);
    engine.runUntil(engine.world.now + 1 + dice.below(dice.pick([10 * SECOND, 3 * MINUTE, 20 * MINUTE])));
    const where = `seed ${seed}, after step ${step} (${name})`;
    const { now } = engine.world;
    const listed = answer(engine, 'incidents', {});
    const shown = answer(engine, 'businessImpact', {}).incident;
    const period = shown && { from: shown.from, to: shown.to, planned: shown.planned };
    expect([listed.at(0) ?? null, answer(engine, 'currentIncident', {})], `in ${where}`).toMatchObject([
      period,
      period,
    ]);
    expect(answer(engine, 'cost', {}).total, `in ${where}`).toBe(shown?.cost ?? 0);

    const present = new Map<string, object>();
    for (const { from, to, planned, vms, outagesFrom } of listed)
      // Slowness that is noticed just after the end still belongs to the incident.
      if (to !== null && to + NOTICED_MS < now) present.set(String(from), { to, planned, vms, outagesFrom });
    expect(Object.fromEntries(present), `in ${where}`).toMatchObject(Object.fromEntries(ended));
    for (const [key, value] of present) ended.set(key, value);
  }
  return ended.size;
};

it('given random histories, then the API has the incident and the cost that the console shows, and none that has ended changes', () => {
  const seeds = Array.from({ length: sampleSize(12, 2_000) }, (_, number) => `incidents/${number}`);
  expect(seeds.map(checkHistory).filter((ended) => ended > 0).length).toBeGreaterThan(seeds.length / 4);
});
