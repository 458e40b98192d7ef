/** Virtual machines with several disks: how they come and go, and what follows from where they lie. */
import { describe, expect, it } from 'vitest';
import type { ScenarioVm } from '../../../domain/scenario.ts';
import { createEngine } from '../../engine.ts';
import { checkInvariants } from '../../invariants.ts';
import { datacenter, type Shape } from '../../testing/datacenters.ts';
import { accepted, eventsOf } from '../../testing/run.ts';

const vm = 'vm:1';
const DATA = { vm, disk: 'Data', type: 'fixed', sizeMB: 8_000, place: null, lun: null } as const;

const lab = (plan: Partial<ScenarioVm> = {}, shape: Partial<Shape> = {}) => {
  const scenario = datacenter({ nodes: 2, vmsPerNode: 1, os: '2008R2', ...shape });
  Object.assign(scenario.vms[0]!, plan);
  const engine = createEngine(scenario);
  return {
    engine,
    machine: () => engine.world.vms[vm],
    used: () => engine.world.luns[engine.world.vms[vm].luns[0]].usedMB,
    wait: (ms: number) => engine.runUntil(engine.world.now + ms),
  };
};

describe('a disk that is added', () => {
  it('given a fixed one, then its room is taken at once, and it takes as long as its file', () => {
    const { engine, machine, used, wait } = lab();
    const before = used();
    accepted(engine, 'addDisk', DATA);
    expect(used()).toBe(before + 8_000);
    wait(99_000);
    expect(machine()).toMatchObject({ fileWork: { kind: 'create' }, disks: [{ type: 'fixed' }] });
    wait(2_000);
    expect(machine()).toMatchObject({ fileWork: null, disks: [{}, { name: 'Data', place: 'SCSI 0:0' }] });
    expect(machine().diskMB).toBe(48_960);
    accepted(engine, 'removeDisk', { vm, disk: 'data' });
    expect(used()).toBe(before);
    expect(machine()).toMatchObject({ diskMB: 40_960, disks: [{ type: 'fixed' }] });
    expect(checkInvariants(engine.world)).toEqual([]);
  });

  it('given a dynamic one, then it is there at once, and grows by what its guest changes until it is full', () => {
    const { engine, machine, wait } = lab({ changesMBPerHour: 3_600 });
    accepted(engine, 'addDisk', { ...DATA, type: 'dynamic' });
    wait(1_000);
    wait(3_600_000);
    expect(machine().disks[1]!.usedMB).toBeGreaterThan(3_000);
    wait(2 * 3_600_000);
    expect(machine().disks[1]!.usedMB).toBeCloseTo(8_000, 0);
    expect(checkInvariants(engine.world)).toEqual([]);
  });

  it('given one that is written, when the group moves, then it is not added, and the move has not failed', () => {
    const { engine, wait } = lab({ state: 'off' });
    const { job } = accepted(engine, 'addDisk', DATA);
    const move = accepted(engine, 'moveGroup', { group: engine.world.vms[vm].group!, to: null });
    wait(60_000);
    expect([job, move.job].map((id) => engine.world.jobs[id].state)).toEqual(['failed', 'completed']);
  });

  it('given one that is written, when its LUN is lost, then it is not added, and nothing of it is left', () => {
    const { engine, machine, used, wait } = lab({ state: 'off' });
    const before = used();
    const [lun] = machine().luns;
    accepted(engine, 'addDisk', DATA);
    accepted(engine, 'injectFault', { fault: { kind: 'lunPathLoss', host: 'host:1', lun } });
    wait(120_000);
    expect(eventsOf(engine, 'diskNotAdded')).toHaveLength(1);
    expect(eventsOf(engine, 'jobFailed')).toHaveLength(1);
    expect(machine()).toMatchObject({ fileWork: null, disks: [{ type: 'fixed' }] });
    expect(used()).toBe(before);
  });

  it('given one that is written, when its job is canceled, then nothing of it is left', () => {
    const { engine, machine, used, wait } = lab();
    const before = used();
    const { job } = accepted(engine, 'addDisk', DATA);
    wait(1_000);
    accepted(engine, 'cancelJob', { job });
    wait(0);
    expect(engine.world.jobs[job]).toMatchObject({ state: 'canceled' });
    expect(machine()).toMatchObject({ fileWork: null, disks: [{ type: 'fixed' }] });
    expect(used()).toBe(before);
  });

  it('given one that is written, when the machine is moved by the cluster, then it is not added', () => {
    const { engine, machine, wait } = lab();
    accepted(engine, 'addDisk', DATA);
    const { group } = machine();
    accepted(engine, 'moveGroup', { group: group!, to: 'host:2' });
    wait(120_000);
    expect(eventsOf(engine, 'diskNotAdded')).toHaveLength(1);
    expect(machine()).toMatchObject({ fileWork: null, phase: { kind: 'running', on: 'host:2' } });
    expect(checkInvariants(engine.world)).toEqual([]);
  });

  it('given all places on SCSI are taken, when none is named, then it says what could be chosen', () => {
    const full = Array.from({ length: 256 }, () => ({ type: 'fixed' as const, sizeMB: 1 }));
    const { engine } = lab({ disks: [{ type: 'fixed' }, ...full], state: 'off' });
    expect(engine.order('addDisk', DATA)).toMatchObject({
      because: 'place-taken',
      facts: { place: 'SCSI 3:63', free: 'IDE 0:1' },
    });
  });
});

describe('several disks on one LUN', () => {
  const disks: ScenarioVm['disks'] = [
    { type: 'fixed' },
    { type: 'dynamic', sizeMB: 20_000, usedMB: 5_000 },
    { type: 'fixed', sizeMB: 6_000, name: 'Data' },
  ];

  it('given a checkpoint, then it keeps each of them, and a merge needs room for all', () => {
    const { engine, machine, used, wait } = lab({ disks, state: 'off' });
    const before = used();
    accepted(engine, 'createCheckpoint', { vm, checkpoint: 'A', description: '' });
    expect(machine().checkpoints[0]!.files).toEqual([40_960, 5_000, 6_000]);
    accepted(engine, 'startVm', { vm });
    wait(3_600_000);
    accepted(engine, 'turnOffVm', { vm });
    accepted(engine, 'deleteCheckpoint', { vm, checkpoint: 'A' });
    wait(3_600_000);
    expect(machine()).toMatchObject({ checkpoints: [], checkpoint: null });
    expect(used()).toBeGreaterThan(before);
    expect(checkInvariants(engine.world)).toEqual([]);
  });

  it('given one of them, when it is expanded, then the others stay as they are', () => {
    const { engine, machine, wait } = lab({ disks, state: 'off' });
    accepted(engine, 'expandDisk', { vm, disk: 'Data', sizeMB: 7_000 });
    wait(600_000);
    expect(machine().disks.map(({ sizeMB }) => sizeMB)).toEqual([40_960, 20_000, 7_000]);
    accepted(engine, 'convertDisk', { vm, disk: 'vm01_DISK_2', type: 'fixed' });
    wait(3_600_000);
    expect(machine().disks.map(({ type }) => type)).toEqual(['fixed', 'fixed', 'fixed']);
    expect(machine().diskMB).toBe(67_960);
    expect(checkInvariants(engine.world)).toEqual([]);
  });
});

it('given a machine with one disk, then nothing is kept of its name and its place', () => {
  const { machine } = lab();
  expect(Object.keys(machine().disks[0]!)).not.toContain('name');
  expect(Object.keys(machine().disks[0]!)).not.toContain('place');
});
