import { describe, expect, it } from 'vitest';
import { DEGRADED_ABOVE } from '../../domain/load/contention.ts';
import { DAY, HOUR, MINUTE } from '../../domain/units.ts';
import { referenceAt } from '../../../testing/datacenters/reference.ts';
import { accepted, inject, kill, vmNamed } from '../testing/run.ts';
import { crowdedPair, sharedPorts } from '../testing/crowded.ts';
import { datacenter } from '../testing/datacenters.ts';
import { createEngine, type Engine } from '../engine.ts';
import { contentionIn } from './contention.ts';
import { loadChanges } from './past.ts';

const slowNow = (engine: Engine, name: string) =>
  contentionIn(engine.world).at(engine.world.now)(vmNamed(engine, name));

describe('contention in a datacenter', () => {
  it('given the reference datacenter at rest, then no machine can be 3 times slower at any hour', () => {
    const { world } = referenceAt();
    const { canSlow } = contentionIn(world);
    expect(Object.values(world.vms).filter(({ id }) => canSlow(id, DEGRADED_ABOVE))).toEqual([]);
  });

  it('given a rebuild at the end of a month, then mail is slow because of the array, until the rebuild ends', () => {
    const engine = referenceAt('2008-11-28T10:20:00');
    engine.runUntil(5 * MINUTE);
    inject(engine, { kind: 'diskFailure', array: 'array:1', rebuildMs: 10 * MINUTE });
    engine.runUntil(HOUR);
    const [{ at }, changes] = [contentionIn(engine.world, 0), loadChanges(engine.world, 0)];
    const [before, during, after] = [4, 10, 15].map((minute) =>
      at(minute * MINUTE)(vmNamed(engine, 'VM-EX01')),
    );
    expect(changes).toEqual([5 * MINUTE, 15 * MINUTE]);
    expect(during).toMatchObject({ factor: expect.closeTo(3.9, 1), by: { percent: expect.closeTo(83, 0) } });
    expect([before.factor, after.factor]).toEqual([expect.closeTo(1.6, 1), expect.closeTo(1.6, 1)]);
  });

  it('given ten guests that boot at once, then the array is full, and SQL Server is 10 times slower', () => {
    const engine = referenceAt();
    const others = Object.values(engine.world.vms).filter(({ app }) => app !== 'sql-server');
    for (const { id } of others.slice(0, 10))
      accepted(engine, 'injectFault', { fault: { kind: 'guestBugcheck', vm: id, autoReboot: true } });
    engine.runUntil(20 * MINUTE);
    const [{ at }, changes] = [contentionIn(engine.world, -1), loadChanges(engine.world, -1)];
    const factors = changes.map((instant) => at(instant)(vmNamed(engine, 'VM-SQL01')).factor);
    expect(Math.max(...factors)).toBeCloseTo(10.5, 1);
  });

  it('given twelve machines on two ports, when one port fails, then they wait for the other', () => {
    const engine = createEngine(sharedPorts(60));
    engine.runUntil(MINUTE);
    inject(engine, { kind: 'nicFailure', host: 'host:1', network: 'network:3', adapter: '1' });
    expect(slowNow(engine, 'VM01')).toMatchObject({
      factor: expect.closeTo(2.65, 1),
      by: { kind: 'network', percent: expect.closeTo(77, 0) },
    });
    expect(contentionIn(engine.world, 0).at(0)('vm:1').by!.percent).toBeCloseTo(38, 0);
  });

  it('given two busy hosts, when one fails, then the other is crowded', () => {
    const engine = createEngine(crowdedPair());
    expect(slowNow(engine, 'VM01').factor).toBeLessThan(1.2);
    kill(engine, 'NODE2');
    engine.runUntil(20 * MINUTE);
    // 8 machines × 2 processors × 70 %, and 0.2 of the parent partition, on 8 processors.
    expect(slowNow(engine, 'VM01').by).toEqual({
      kind: 'processors',
      host: 'host:1',
      percent: expect.closeTo(142.5),
    });
    expect(slowNow(engine, 'VM01').factor).toBeGreaterThan(DEGRADED_ABOVE);
  });

  it('given a week with noise, a failover and a surge, then the past is as it was, and never above the bound', () => {
    const engine = referenceAt('2008-11-24T09:00:00', { timing: { profile: 'calibrated', jitter: true } });
    const vm = vmNamed(engine, 'VM-SQL01');
    const seen = new Map<number, number>();
    const watch = (step: number, until: number) => {
      while (engine.world.now < until) {
        engine.runUntil(engine.world.now + step);
        seen.set(engine.world.now, slowNow(engine, 'VM-SQL01').factor);
      }
      engine.runUntil(engine.world.now + 1);
    };
    watch(HOUR, 4 * DAY);
    inject(engine, { kind: 'cpuSurge', vm });
    kill(engine, 'HVNODE01');
    watch(10_000, 4 * DAY + 10 * MINUTE);
    watch(HOUR, 7 * DAY);
    const { at, canSlow } = contentionIn(engine.world, 0);
    for (const [instant, factor] of seen) expect(at(instant)(vm).factor).toBeCloseTo(factor, 9);
    expect(canSlow(vm, Math.max(...seen.values()) - 1e-9)).toBe(true);
  });
});

describe('a guest without integration components', () => {
  const webServer = (integrationServices: boolean) => {
    const scenario = datacenter({ nodes: 2, vmsPerNode: 1 });
    const [vm] = scenario.vms;
    Object.assign(vm, { app: 'web-static', integrationServices, load: { curve: 'flat', networkMbps: 200 } });
    return slowNow(createEngine(scenario), vm.name);
  };

  it('given twice the traffic that its emulated adapter carries, then it is too slow, and with them it is not', () => {
    expect(webServer(false).factor).toBeGreaterThan(DEGRADED_ABOVE);
    expect(webServer(false).by).toMatchObject({ kind: 'network', isEmulated: true });
    expect(webServer(true).factor).toBeLessThan(1.5);
  });
});
