import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../domain/scenario.ts';
import { DAY, HOUR, MINUTE, SECOND } from '../../../domain/units.ts';
import { parseScenario } from '../../../scenario/parse.ts';
import { toFile } from '../../../scenario/to-file.ts';
import {
  PRODUCT_DATACENTERS,
  productDatacenter,
} from '../../../../testing/datacenters/product-datacenters.ts';
import { referenceAt } from '../../../../testing/datacenters/reference.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { answer } from '../../answers/queries.ts';
import { storedForm } from '../../stored/form.ts';
import { readWorld } from '../../stored/read.ts';
import { accepted, hostNamed, inject, kill, vmNamed } from '../../testing/run.ts';
import { costIn } from './cost.ts';
import { costIfDown } from './if-down.ts';

const [REFERENCE] = PRODUCT_DATACENTERS;
const ALL = REFERENCE.vms.map(({ name }) => name);

const at = (time: string, more: Partial<Scenario> = {}) => referenceAt(`2008-11-04T${time}:00`, more);

const turnedOff = (engine: Engine, ...names: string[]) => {
  for (const name of names) accepted(engine, 'turnOffVm', { vm: vmNamed(engine, name) });
  engine.runUntil(engine.world.now + SECOND);
  return engine;
};

const costAfter = (engine: Engine, ms: number) => {
  engine.runUntil(ms);
  return answer(engine, 'cost', {});
};

const ifDown = (engine: Engine, names: string[], to: number) =>
  costIfDown(
    engine.world,
    names.map((name) => vmNamed(engine, name)),
    { from: 0, to },
  );

describe('the cost of downtime in the reference datacenter', () => {
  it.each([
    ['VM-SQL01', '10:00', HOUR, 1_045],
    ['VM-SQL01', '10:30', 97 * SECOND, 29],
    ['VM-SQL02', '20:00', HOUR, 782],
  ])('given %s off from %s for %d ms, then that costs $%d', (vm, time, ms, amount) =>
    expect(Math.round(costAfter(turnedOff(at(time), vm), ms).total)).toBe(amount),
  );

  it('given the database and the application that needs it both down, then no hour is lost twice', () => {
    const { perHour } = answer(turnedOff(at('10:30'), 'VM-SQL01', 'VM-APP01', 'VM-APP02'), 'cost', {});
    expect(Math.round(perHour)).toBe(1_063);
  });

  it('given twice the employees, then lost work doubles and lost sales do not, also for the past', () => {
    const engine = turnedOff(at('10:00'), 'VM-SQL01', 'VM-SQL02');
    const before = costAfter(engine, HOUR);
    accepted(engine, 'configureMoney', { employees: 400 });
    const after = answer(engine, 'cost', {});
    expect(before.sales).toBeGreaterThan(500);
    expect([after.work, after.sales]).toEqual([expect.closeTo(2 * before.work), before.sales]);
  });

  it('given 50 s at 03:00, then no virtual machine costs a dollar', () => {
    const engine = at('03:00');
    expect(ALL.filter((vm) => ifDown(engine, [vm], 50 * SECOND) >= 1)).toEqual([]);
  });

  it('given everything down for a weekday, then $25,000 of work are lost', () => {
    const work = ifDown(at('00:00', { money: { salesPerDay: 0 } }), ALL, DAY);
    expect(Math.abs(work / 25_000 - 1)).toBeLessThan(0.01);
  });

  it.each([
    ['10:30', 2_937],
    ['20:30', 1_233],
    ['03:00', 172],
  ])('given everything down at %s, then an hour costs $%d', (time, amount) =>
    expect(Math.round(3_600 * ifDown(at(time), ALL, SECOND))).toBe(amount),
  );

  it('given a failover, then the amount grows until the services have reconnected, and the next incident starts at 0', () => {
    const engine = at('10:30');
    kill(engine, 'HVNODE02');
    const over = costAfter(engine, 10 * MINUTE);
    const back = Math.max(...engine.world.outages.past.map(({ to }) => to));
    expect(over).toMatchObject({ from: 0, perHour: 0, recoveryMs: MINUTE, isComplete: true });
    expect(over.total).toBeGreaterThan(costIn(engine.world, { from: 0, to: back }).total + 10);
    turnedOff(engine, 'VM-VDI01');
    expect(answer(engine, 'cost', {})).toMatchObject({ from: 10 * MINUTE, total: expect.closeTo(0, 1) });
    expect(answer(engine, 'cost', { from: 0, to: back }).total).toBe(over.total);
  });

  it('given the forecast for a quick migration, then the migration costs that much', () => {
    const engine = at('10:30');
    const vm = vmNamed(engine, 'VM-SQL01');
    const moves = [{ vm, to: hostNamed(engine, 'HVNODE01') }];
    const { ms } = answer(engine, 'migrationForecast', { way: 'quick', moves }).machines[0].downtime!;
    const { total } = answer(engine, 'costForecast', { vm, ms })!;
    accepted(engine, 'quickMigrate', moves[0]);
    expect(total).toBeGreaterThan(10);
    expect(costAfter(engine, 10 * MINUTE).total).toBeCloseTo(total, 1);
  });

  it('given that the only directory stops while all machines run, then that is an incident with a cost', () => {
    const engine = at('10:30', { vms: REFERENCE.vms.filter(({ app }) => app !== 'domain-controller') });
    engine.runUntil(MINUTE);
    for (const { id } of Object.values(engine.world.servers)) inject(engine, { kind: 'dcDown', server: id });
    engine.runUntil(2 * MINUTE);
    const { from, total, perHour } = answer(engine, 'cost', {});
    expect([from, total]).toEqual([MINUTE, expect.closeTo(perHour / 60, 1)]);
    expect(perHour).toBeGreaterThan(700);
  });
});

describe('the figures of a datacenter', () => {
  const money = { currency: '€', employees: 0, salesPerDay: 0, perHour: { 'VM-EX01': 600 } };

  it('given figures in the file, then they survive saving, and an amount follows its renamed machine', () => {
    const read = parseScenario(toFile({ ...REFERENCE, money }));
    if (!read.ok) throw new Error(read.problems[0].reason);
    const engine = createEngine(read.scenario);
    accepted(engine, 'configureVm', { vm: vmNamed(engine, 'VM-EX01'), name: 'MAIL' });
    engine.runUntil(MINUTE);
    turnedOff(engine, 'MAIL').runUntil(31 * MINUTE);
    const world = readWorld(storedForm(engine.world), read.scenario);
    expect(answer({ world }, 'cost', {})).toMatchObject({
      currency: '€',
      total: 300,
      fixed: 300,
      perHour: 600,
    });
  });

  it('given an amount for an unknown machine, then the file is refused at that field', () =>
    expect(parseScenario(toFile({ ...REFERENCE, money: { perHour: { NOPE: 1 } } }))).toMatchObject({
      problems: [{ field: 'money.perHour' }],
    }));

  it('given another value of the dollar, then defaults are converted and own amounts are not, until they are restored', () => {
    const engine = at('10:30');
    accepted(engine, 'configureMoney', { host: 9_000 });
    accepted(engine, 'configureMoney', { currency: '€', exchangeRate: 0.5 });
    expect(answer(engine, 'money', {})).toMatchObject({ host: 9_000, array: 9_000, employees: 200 });
    accepted(engine, 'configureMoney', { restoreDefaults: true });
    expect(answer(engine, 'money', {})).toMatchObject({ host: 7_500, array: 18_000, currency: '$' });
  });
});

it('given a live migration of each machine in turn, then no pause costs anything, at any instant', () => {
  const sample = productDatacenter('r2-shared-volumes');
  const engine = createEngine({ ...sample, money: { perHour: { [sample.vms[0].name]: 1_000 } } });
  const { vms, hosts, outages } = engine.world;
  for (const { id, lastHost } of Object.values(vms).slice(0, 4)) {
    const to = Object.values(hosts).find((host) => host.id !== lastHost)!.id;
    accepted(engine, 'liveMigrate', { vm: id, to });
    while (vms[id].migration !== null) {
      engine.runUntil(engine.world.now + SECOND / 4);
      expect(answer(engine, 'cost', { from: 0 })).toMatchObject({ total: 0, perHour: 0 });
    }
  }
  expect(outages.past).toHaveLength(4);
});
