/** Virtual hard disks that are converted and expanded, and what that takes. */
import { describe, expect, it } from 'vitest';
import type { ScenarioVm } from '../../../domain/scenario.ts';
import { createEngine } from '../../engine.ts';
import { checkInvariants } from '../../invariants.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted, eventsOf } from '../../testing/run.ts';

const vm = 'vm:1';

/** One machine that is off, with 40,960 MB of disk. */
const lab = (plan: Partial<ScenarioVm> = {}) => {
  const scenario = datacenter({ nodes: 2, vmsPerNode: 1 });
  Object.assign(scenario.vms[0]!, plan);
  const engine = createEngine(scenario);
  accepted(engine, 'turnOffVm', { vm });
  const lun = engine.world.vms[vm].luns[0];
  return {
    engine,
    lun,
    disk: () => engine.world.vms[vm].disks[0],
    used: () => engine.world.luns[lun].usedMB,
    wait: (ms: number) => engine.runUntil(engine.world.now + ms),
    fill: (freeMB: number) =>
      accepted(engine, 'injectFault', { fault: { kind: 'lunFill', lun, freeMB } }).fault!,
  };
};

describe('a conversion', () => {
  it('given a dynamic disk that grew, when it becomes fixed and dynamic again, then it grows again', () => {
    const { engine, disk, used, wait } = lab({
      disks: [{ type: 'dynamic', usedMB: 10_000, growMBPerHour: 3_600 }],
    });
    const before = used();
    accepted(engine, 'convertDisk', { vm, disk: 'VM01', type: 'fixed' });
    expect(used()).toBe(before + 40_960);
    wait(3_600_000);
    expect(disk()).toMatchObject({ type: 'fixed', usedMB: 40_960 });
    expect(used()).toBe(before - 10_000 + 40_960);
    accepted(engine, 'startVm', { vm });
    wait(3_600_000);
    expect(disk().usedMB).toBe(40_960);
    accepted(engine, 'turnOffVm', { vm });
    accepted(engine, 'convertDisk', { vm, disk: 'VM01', type: 'dynamic' });
    wait(3_600_000);
    expect(disk()).toMatchObject({ type: 'dynamic', usedMB: 20_480 });
    accepted(engine, 'startVm', { vm });
    wait(3_600_000);
    expect(disk().usedMB).toBeGreaterThan(23_000);
    expect(checkInvariants(engine.world)).toEqual([]);
  });

  it('given room for the new file alone, when a LUN has 1 MB less, then it is refused', () => {
    const { engine, fill } = lab();
    const fault = fill(20_479);
    const convert = () => engine.order('convertDisk', { vm, disk: 'VM01', type: 'dynamic' });
    expect(convert()).toMatchObject({ because: 'no-space-for-disk', facts: { needMB: 20_480 } });
    accepted(engine, 'healFault', { fault });
    fill(20_480);
    expect(convert()).toMatchObject({ ok: true });
  });

  it('given one under way, when its host loses the LUN, then it waits first, and the disk is as it was in the end', () => {
    const { engine, lun, disk, used, wait } = lab();
    const before = used();
    accepted(engine, 'convertDisk', { vm, disk: 'VM01', type: 'dynamic' });
    wait(10_000);
    accepted(engine, 'injectFault', { fault: { kind: 'lunPathLoss', host: 'host:1', lun } });
    wait(15_000);
    expect(engine.world.vms[vm].fileWork).toMatchObject({ kind: 'convert' });
    wait(120_000);
    expect(eventsOf(engine, 'diskWorkInterrupted')).toHaveLength(1);
    expect(eventsOf(engine, 'jobFailed')).toHaveLength(1);
    expect(disk()).toMatchObject({ type: 'fixed', usedMB: 40_960 });
    expect(used()).toBe(before);
    expect(checkInvariants(engine.world)).toEqual([]);
  });

  it('given one under way, when its job is canceled, then the disk is as it was, and the job has not failed', () => {
    const { engine, disk, used, wait } = lab();
    const before = used();
    const { job } = accepted(engine, 'convertDisk', { vm, disk: 'VM01', type: 'dynamic' });
    wait(10_000);
    accepted(engine, 'cancelJob', { job });
    wait(0);
    expect(engine.world.jobs[job]).toMatchObject({ state: 'canceled', error: null });
    expect(engine.world.vms[vm]).toMatchObject({ fileWork: null, job: null });
    expect(disk()).toMatchObject({ type: 'fixed', usedMB: 40_960 });
    expect(used()).toBe(before);
    expect(engine.order('cancelJob', { job })).toMatchObject({ because: 'job-has-ended' });
    expect(checkInvariants(engine.world)).toEqual([]);
  });
});

it('given a differencing disk, when it is to be expanded, then it has to become one of its own first', () => {
  const { engine } = lab({ disks: [{ type: 'differencing', parent: 'LUN01' }] });
  const expand = () => engine.order('expandDisk', { vm, disk: 'VM01', sizeMB: 50_960 });
  expect(expand()).toMatchObject({ because: 'disk-differencing', field: 'disk' });
  accepted(engine, 'convertDisk', { vm, disk: 'VM01', type: 'fixed' });
  engine.runUntil(engine.world.now + 3_600_000);
  expect(expand()).toMatchObject({ ok: true });
});

it('given a disk that is expanded, when it is done, then the machine has that much more, and the job has ended', () => {
  const { engine, disk, used, wait } = lab();
  const before = used();
  accepted(engine, 'expandDisk', { vm, disk: 'VM01', sizeMB: 50_960 });
  wait(600_000);
  expect(disk()).toMatchObject({ sizeMB: 50_960, usedMB: 50_960 });
  expect(engine.world.vms[vm]).toMatchObject({ diskMB: 50_960, job: null });
  expect(used()).toBe(before + 10_000);
  expect(checkInvariants(engine.world)).toEqual([]);
});
