/** The load of the reference datacenter. The expected figures were calculated from the tables of the manual. */
import { describe, expect, it } from 'vitest';
import { calendarAt, localMs, multiplierAt } from '../../domain/load/curves.ts';
import { DAY, HOUR, MINUTE } from '../../domain/units.ts';
import { vmLoad, workingLoad } from '../../domain/load/utilization.ts';
import type { Engine } from '../engine.ts';
import { datacenter } from '../testing/datacenters.ts';
import { createEngine } from '../engine.ts';
import { referenceAt, TUESDAY } from '../../../testing/datacenters/reference.ts';
import { accepted, inject, vmNamed } from '../testing/run.ts';
import { loadOfHost, momentNow, momentsIn } from './present.ts';

const loadOf = (engine: Engine, name: string) =>
  vmLoad(engine.world.vms[vmNamed(engine, name)], momentNow(engine.world));

describe('the reference datacenter without noise', () => {
  it.each([
    [TUESDAY, [11.7, 12.3, 9.9, 9.5]],
    ['2008-11-04T03:00:00', [3.2, 3.2, 2.8, 2.6]],
  ])('given %s, then its nodes are %j percent busy', (time, expected) => {
    const { world } = referenceAt(time);
    const busy = Object.values(world.hosts)
      .filter(({ node }) => node !== null)
      .map(({ id, logicalCpus }) => (100 * loadOfHost(world, id, momentNow(world)).processors) / logicalCpus);
    expect(busy.map((percent) => Number(percent.toFixed(1)))).toEqual(expected);
  });

  it.each([
    [TUESDAY, 999],
    ['2008-11-04T20:30:00', 512.5],
    ['2008-11-04T03:00:00', 78],
    ['2008-11-28T10:30:00', 1_243],
  ])('given %s, then its array serves %d I/Os per second', (time, expected) => {
    const { world } = referenceAt(time);
    const iops = Object.values(world.vms).reduce((sum, vm) => sum + vmLoad(vm, momentNow(world)).iops, 0);
    expect(iops).toBeCloseTo(expected, 0);
  });

  it('given 10:30, then the mail server uses 1.2 processors on a Tuesday and 0.18 on a Saturday', () => {
    expect(loadOf(referenceAt(), 'VM-EX01').processors).toBeCloseTo(1.2, 6);
    expect(loadOf(referenceAt('2008-11-08T10:30:00'), 'VM-EX01').processors).toBeCloseTo(0.18, 6);
  });

  it('given Monday morning, then offices have 15 % more I/O, and their processors stay at the peak', () => {
    const load = loadOf(referenceAt('2008-11-03T10:30:00'), 'VM-EX01');
    expect(load.iops).toBeCloseTo(45 * 2.2 * 1.15, 6);
    expect(load.processors).toBeCloseTo(1.2, 6);
  });

  it('given a paused virtual machine, then it has no load', () => {
    const engine = referenceAt();
    accepted(engine, 'pauseVm', { vm: vmNamed(engine, 'VM-EX01') });
    engine.runUntil(MINUTE);
    expect(loadOf(engine, 'VM-EX01')).toEqual({ processors: 0, memoryMB: 0, iops: 0, networkMbps: 0 });
  });
});

describe('curves and the calendar', () => {
  it('given a time between two hours, then the multiplier lies on the line between them', () => {
    expect(multiplierAt('office', 12 * HOUR)).toBeCloseTo(1.75, 9);
    expect(multiplierAt('shop', 20.5 * HOUR)).toBeCloseTo(1.9, 9);
    expect(multiplierAt('shop', 0)).toBeCloseTo((0.7 + 0.4) / 2, 9);
  });

  it('given any day of ten years, then weekends and month ends are those of the calendar', () => {
    const isWorking = (ms: number) => ![0, 6].includes(new Date(ms).getUTCDay());
    const wrong = Array.from({ length: 3_650 }, (_, day) => Date.UTC(1999, 0, 1 + day)).filter((ms) => {
      const later = [1, 2, 3, 4, 5, 6]
        .map((days) => ms + days * DAY)
        .filter((it) => isWorking(it) && new Date(it).getUTCMonth() === new Date(ms).getUTCMonth());
      const { isWeekend, isMonthEnd } = calendarAt(localMs(new Date(ms).toISOString()));
      return isWeekend === isWorking(ms) || isMonthEnd !== (isWorking(ms) && later.length < 2);
    });
    expect(wrong).toEqual([]);
  });
});

describe('noise', () => {
  const noisy = (seed: string) => {
    const { world } = referenceAt(TUESDAY, { seed, timing: { profile: 'calibrated', jitter: true } });
    const momentAt = momentsIn(world);
    return (at: number) => workingLoad(world.vms['vm:1'], momentAt(at)).iops;
  };
  const times = Array.from({ length: 500 }, (_, i) => (i - 100) * 7 * MINUTE);

  it('given the same seed, then the order of the questions does not matter, and another seed differs', () => {
    const values = times.map(noisy('a'));
    expect(times.toReversed().map(noisy('a')).toReversed()).toEqual(values);
    expect(times.map(noisy('b'))).not.toEqual(values);
  });

  it('given a flat load of 8 I/Os per second, then it varies by up to a tenth', () => {
    const values = times.map(noisy('a'));
    expect(Math.min(...values)).toSatisfy((min: number) => min >= 7.2 && min < 7.4);
    expect(Math.max(...values)).toSatisfy((max: number) => max <= 8.8 && max > 8.6);
  });
});

describe('settings and surges', () => {
  it('given figures in the file, then they replace those of the application', () => {
    const load = { curve: 'flat', cpuPercent: 50, memoryPercent: 25, iops: 7, networkMbps: 3 } as const;
    const engine = createEngine(
      datacenter({ nodes: 2, vmsPerNode: 1, vm: () => ({ load, vcpus: 2, ramMB: 2_048 }) }),
    );
    expect(loadOf(engine, 'VM01')).toEqual({ processors: 1, memoryMB: 512, iops: 7, networkMbps: 3 });
  });

  it('given both surges, when one is healed, then the other continues', () => {
    const engine = referenceAt();
    const vm = vmNamed(engine, 'VM-SQL01');
    const fault = inject(engine, { kind: 'cpuSurge', vm });
    inject(engine, { kind: 'memorySurge', vm });
    expect(loadOf(engine, 'VM-SQL01')).toMatchObject({ processors: 4, memoryMB: 4_096 });
    accepted(engine, 'healFault', { fault });
    expect(loadOf(engine, 'VM-SQL01').processors).toBeCloseTo(1.2, 6);
    expect(loadOf(engine, 'VM-SQL01').memoryMB).toBe(4_096);
  });

  it('given Dynamic Memory, then a surge of memory is refused', () => {
    const dynamicMemory = { maximumMB: 4_096, bufferPercent: 20, weight: 5_000, demandMB: null };
    const engine = createEngine(
      datacenter({ nodes: 2, vmsPerNode: 1, os: '2008R2', vm: () => ({ dynamicMemory }) }),
    );
    expect(engine.order('injectFault', { fault: { kind: 'memorySurge', vm: 'vm:1' } })).toMatchObject({
      because: 'memory-is-dynamic',
    });
  });
});
