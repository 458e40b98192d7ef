/** Customers in the two sample companies. The expected figures were calculated from the tables of their machines. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../domain/scenario.ts';
import { HOUR, MINUTE } from '../../../domain/units.ts';
import { runToCompletion } from '../../../../lib/slices.ts';
import { parseScenarioText } from '../../../scenario/parse.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { contentionIn } from '../../load/contention.ts';
import { loadOfHost, momentNow } from '../../load/present.ts';
import { answer } from '../../answers/queries.ts';
import { storedForm } from '../../stored/form.ts';
import { readWorld } from '../../stored/read.ts';
import { accepted, inject, kill, vmNamed } from '../../testing/run.ts';
import { growthForecast } from './forecast.ts';
import { loadChanges } from '../../load/past.ts';

const sample = (name: string): Scenario => {
  const read = parseScenarioText(readFileSync(`public/datacenters/${name}-company.json`, 'utf8'));
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};
const [SOFTWARE, FUEL] = [sample('software'), sample('fuel')];

const onTuesdayAt = (time: string) =>
  createEngine({
    ...SOFTWARE,
    startsAt: `2008-11-04T${time}:00`,
    timing: { ...SOFTWARE.timing, jitter: false },
  });

const busyPercent = ({ world }: Engine): number => {
  const hosts = Object.values(world.hosts).filter(({ power }) => power.kind === 'on');
  const busy = hosts.reduce((sum, { id }) => sum + loadOfHost(world, id, momentNow(world)).processors, 0);
  return (100 * busy) / (8 * hosts.length);
};

const down = ({ world }: Engine): string[] =>
  Object.values(world.vms).flatMap(({ name, phase }) =>
    phase.kind === 'running' && phase.guest.kind === 'ready' ? [] : name,
  );

describe('given the software company', () => {
  it('at 15:30, then 18.5 % of its processors are busy, 41.5 % with 7,200 customers, and 45 % without one host', () => {
    const engine = onTuesdayAt('15:20');
    engine.runUntil(10 * MINUTE);
    expect(Math.abs(busyPercent(engine) - 18.5)).toBeLessThan(1);
    accepted(engine, 'changeCustomers', { count: 7_200 });
    expect(Math.abs(busyPercent(engine) - 41.5)).toBeLessThan(1);
    kill(engine, 'HVNODE03');
    engine.runUntil(20 * MINUTE);
    expect(Math.abs(busyPercent(engine) - 45)).toBeLessThan(1);
  });

  it('when it has the customers with which its array gives way, then the databases become slow, and not before', () => {
    const [{ kind, givesWayAt }] = runToCompletion(growthForecast(onTuesdayAt('09:00').world, {}))!.strains;
    const slowdownWith = (count: number) => {
      const engine = onTuesdayAt('15:30');
      accepted(engine, 'changeCustomers', { count: Math.round(count) });
      return contentionIn(engine.world).at(0)(vmNamed(engine, 'VM-SQL05'));
    };
    // At 15:30: 3,906 I/Os per second that grow with 7,200 customers and 761 that do not, against 80 % of 10,000.
    expect([kind, givesWayAt! / ((7_200 * (8_000 - 761)) / 3_906)]).toEqual(['array', expect.closeTo(1, 2)]);
    expect(slowdownWith(0.9 * givesWayAt!).factor).toBeLessThan(3);
    expect(slowdownWith(givesWayAt!).factor).toBeGreaterThan(3);
    expect(slowdownWith(givesWayAt!).by?.kind).toBe('storage');
  });

  it('when four hosts are lost, then the processors of one of the others give way first', () => {
    const engine = onTuesdayAt('09:00');
    for (const host of ['HVNODE09', 'HVNODE10', 'HVNODE11', 'HVNODE12']) kill(engine, host);
    engine.runUntil(15 * MINUTE);
    expect(runToCompletion(growthForecast(engine.world, {}))!.sentence).toMatch(
      /^The processors of HVNODE0\d give way first/,
    );
  });

  it('when the host with the busiest guest ports loses their link, then the ports of another host are named', () => {
    const engine = onTuesdayAt('09:00');
    const busiest = () =>
      runToCompletion(growthForecast(engine.world, {}))!.strains.find(({ kind }) => kind === 'ports')!.name;
    const before = busiest();
    const host = Object.values(engine.world.hosts).find(({ name }) => name === before)!.id;
    const network = Object.values(engine.world.networks).find(({ purpose }) => purpose === 'guest')!.id;
    inject(engine, { kind: 'nicFailure', host, network, adapter: 'all' });
    engine.runUntil(MINUTE);
    expect(busiest()).not.toBe(before);
  });

  it('when its array loses a controller, then it gives way with fewer customers than planned', () => {
    const engine = onTuesdayAt('09:00');
    inject(engine, { kind: 'controllerFailover', array: 'array:1', controller: 'A' });
    engine.runUntil(2 * MINUTE);
    const { strains, sentence } = runToCompletion(growthForecast(engine.world, { count: 7_200 }))!;
    expect(strains[0].givesWayAt! / ((7_200 * (4_000 - 761)) / 3_906)).toBeCloseTo(1, 2);
    expect(sentence).toMatch(
      /^The array PS-GROUP gives way first, .* the busiest hour needs 93 % of its capacity/,
    );
    expect(strains.at(-1)).toMatchObject({ kind: 'memory', givesWayAt: null });
  });

  it('when customers come and go, then charts and slowness keep each number for its time, also after storing', () => {
    const engine = onTuesdayAt('15:00');
    const vm = vmNamed(engine, 'VM-SQL05');
    for (const [minutes, count] of [
      [20, 24_000],
      [40, 2_400],
    ]) {
      engine.runUntil(minutes * MINUTE);
      accepted(engine, 'changeCustomers', { count });
    }
    engine.runUntil(HOUR);
    const { iops } = answer(engine, 'loadHistory', { of: vm, period: 'hour' })!;
    expect([iops[10], iops[30], iops[50]].map((value) => Math.round(value / 100))).toEqual([1, 10, 1]);
    const reopened = readWorld(storedForm(engine.world), SOFTWARE);
    const { at, canSlow } = contentionIn(reopened, 0);
    expect([10, 30, 50].map((minutes) => at(minutes * MINUTE)(vm).factor > 3)).toEqual([false, true, false]);
    expect([canSlow(vm, 3), loadChanges(reopened, 0)]).toEqual([true, [20 * MINUTE, 40 * MINUTE]]);
  });
});

it.each([SOFTWARE, FUEL])(
  'given "$name", when any host is lost, then all of its machines come back',
  (scenario) => {
    for (let i = 0; i < sampleSize(scenario.hosts.length, 240); i += 1) {
      const engine = createEngine({ ...scenario, seed: String(i) });
      kill(engine, scenario.hosts[i % scenario.hosts.length].name);
      engine.runUntil(15 * MINUTE);
      expect(down(engine), `seed ${i}`).toEqual([]);
    }
  },
);

it('given the fuel company, when two hosts are lost, then some machines find no memory', () => {
  const engine = createEngine(FUEL);
  for (const host of ['HVNODE03', 'HVNODE04']) kill(engine, host);
  engine.runUntil(15 * MINUTE);
  expect(down(engine).length).toBeGreaterThan(0);
  expect(down(engine).length).toBeLessThan(10);
});
