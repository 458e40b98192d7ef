/** Charts of load in the reference datacenter, without noise. A domain controller has a flat load of 8 I/Os per second. */
import { describe, expect, it } from 'vitest';
import { PERIOD_NAMES, type LoadSubject, type LoadPeriod } from '../../domain/load/history.ts';
import { DAY, HOUR, MINUTE } from '../../domain/units.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import type { Engine } from '../engine.ts';
import { storedForm } from '../stored/form.ts';
import { readWorld } from '../stored/read.ts';
import { referenceAt } from '../../../testing/datacenters/reference.ts';
import { accepted, inject, kill, vmNamed } from '../testing/run.ts';
import { loadHistory } from './history.ts';

const vm = 'vm:1';
const chart = ({ world }: Engine, of: LoadSubject, period: LoadPeriod = 'hour') =>
  runToCompletion(loadHistory(world, { of, period }))!;
const at = (engine: Engine, minute: number): Engine => {
  engine.runUntil(minute * MINUTE);
  return engine;
};

describe('a datacenter at rest', () => {
  it.each(PERIOD_NAMES)('given the last %s, then a flat load is the same at every point', (period) => {
    const { at: points, iops, cpuPercent, to, knownFrom } = chart(at(referenceAt(), 7), vm, period);
    expect([new Set(iops), new Set(cpuPercent), knownFrom]).toEqual([new Set([8]), new Set([10]), 0]);
    const length = { hour: HOUR, day: DAY, week: 7 * DAY, month: 30 * DAY, year: 365 * DAY }[period];
    expect((to - points[0]) / length).toBeCloseTo(1, 1);
  });

  it('given a year, then the mail server has 15 % of the I/O of a Friday on a Saturday, also on its LUN', () => {
    const engine = referenceAt();
    const mail = vmNamed(engine, 'VM-EX01');
    const { iops } = chart(engine, mail, 'year');
    // Today is a Tuesday.
    expect(iops.at(-4)! / iops.at(-5)!).toBeCloseTo(0.15, 3);
    expect(chart(engine, engine.world.vms[mail].luns[0], 'year')).toMatchObject({ iops, cpuPercent: null });
  });

  it('given a host, then its last minute has the load of its virtual machines and its parent partition', () => {
    expect(chart(referenceAt(), 'host:1').cpuPercent!.at(-1)).toBeCloseTo(11.7, 1);
  });
});

describe('what happened', () => {
  it('given a pause of a minute and a half, then the points have none and half of the load', () => {
    const engine = at(referenceAt(), 10);
    accepted(engine, 'pauseVm', { vm });
    accepted(at(engine, 11.5), 'resumeVm', { vm });
    const { iops, stays } = chart(at(engine, 60), vm);
    expect(iops.slice(9, 13).map(Math.round)).toEqual([8, 0, 4, 8]);
    expect(stays.map(({ host }) => host)).toEqual(['host:1', null, 'host:1']);
  });

  it('given a migration, when the datacenter is stored and read, then the load changes hosts at that time', () => {
    const [engine, calm] = [at(referenceAt(), 10), at(referenceAt(), 60)];
    accepted(engine, 'quickMigrate', { vm, to: 'host:3' });
    const read = { world: readWorld(storedForm(at(engine, 60).world), null) } as Engine;
    const more = (host: LoadSubject, minute: number) =>
      Math.round(chart(read, host).iops[minute] - chart(calm, host).iops[minute]);
    expect([more('host:1', 9), more('host:3', 9), more('host:1', 12), more('host:3', 12)]).toEqual([
      0, 0, -8, 8,
    ]);
    expect(chart(read, vm).stays.map(({ host }) => host)).toEqual(['host:1', null, 'host:3']);
  });

  it('given a host without power for ten minutes, then it has no load meanwhile', () => {
    const engine = at(referenceAt(), 10);
    const { fault } = kill(engine, 'HVNODE01');
    accepted(at(engine, 20), 'healFault', { fault });
    const { cpuPercent, stays } = chart(at(engine, 60), 'host:1');
    // Afterward it is empty: 0.2 of its 16 processors.
    expect([cpuPercent![10], cpuPercent![19], cpuPercent![20]]).toEqual([0, 0, 1.25]);
    expect(stays[1]).toEqual({ from: 10 * MINUTE, to: 20 * MINUTE, host: null });
  });

  it('given a surge that was healed, then it shows for as long as it lasted', () => {
    const engine = at(referenceAt(), 10);
    const fault = inject(engine, { kind: 'cpuSurge', vm });
    accepted(at(engine, 12), 'healFault', { fault });
    expect(chart(at(engine, 60), vm).cpuPercent!.slice(9, 13)).toEqual([10, 100, 100, 10]);
  });

  it('given more changes than a host remembers, then the chart says from when it is known', () => {
    const engine = referenceAt();
    for (let i = 0; i < 1_200; i += 1) accepted(at(engine, i), i % 2 === 0 ? 'pauseVm' : 'resumeVm', { vm });
    const { knownFrom, stays } = chart(at(engine, 1_200), vm, 'day');
    expect(knownFrom).toBeGreaterThan(170 * MINUTE);
    expect(stays[0].from).toBe(knownFrom);
    expect(stays.length).toBeGreaterThanOrEqual(768);
  });
});
