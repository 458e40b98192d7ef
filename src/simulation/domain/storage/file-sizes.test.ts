import { describe, expect, it } from 'vitest';
import { createEngine } from '../../engine/engine.ts';
import { datacenter } from '../../engine/testing/datacenters.ts';
import { accepted, vmNamed } from '../../engine/testing/run.ts';
import { allFilesMB, checkpointMB, fileMB } from './file-sizes.ts';
import type { Vm } from '../records/virtual-machines.ts';

/** A machine with 2 GB of memory whose guest changes 512 MB an hour; its disk is written whole. */
const opened = () => {
  const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1 }));
  const id = vmNamed(engine, 'VM01');
  const machine = () => engine.world.vms[id] as Vm;
  const lun = () => engine.world.luns[machine().luns[0]!];
  const take = (checkpoint: string) =>
    accepted(engine, 'createCheckpoint', { vm: id, checkpoint, description: '' });
  const written = () => machine().disks.map((disk) => fileMB(disk, lun(), engine.world.now));
  const sizes = () =>
    Object.fromEntries(machine().checkpoints.map((it) => [it.name, checkpointMB(machine(), it, written())]));
  return { engine, id, machine, lun, take, sizes };
};

const HOUR = 3_600_000;

describe('the size of a checkpoint', () => {
  it('given one just taken, then it is the memory of the machine and nothing of its disk', () => {
    const { engine, take, sizes } = opened();
    take('A');
    expect(sizes()).toEqual({ A: 2_048 });
    engine.runUntil(HOUR / 2);
    expect(sizes().A).toBeCloseTo(2_048 + 256, 0);
  });

  it('given several, then each has what was written after it, and together with the disk they are all files', () => {
    const { engine, id, machine, lun, take, sizes } = opened();
    const disk = machine().disks[0]!.usedMB;
    take('A');
    engine.runUntil(HOUR);
    take('B');
    engine.runUntil(3 * HOUR);
    expect(sizes().A).toBeCloseTo(2_048 + 512, 0);
    expect(sizes().B).toBeCloseTo(2_048 + 1_024, 0);
    accepted(engine, 'restoreCheckpoint', { vm: id, checkpoint: 'A' });
    engine.runUntil(4 * HOUR);
    const all = Object.values(sizes()).reduce((sum, size) => sum + size, disk);
    expect(all).toBeCloseTo(allFilesMB(machine(), 0, lun(), engine.world.now) + 2 * 2_048, 3);
  });

  it('given a machine that is off, then its checkpoint begins with nothing', () => {
    const { engine, id, take, sizes } = opened();
    accepted(engine, 'turnOffVm', { vm: id });
    take('A');
    engine.runUntil(HOUR);
    expect(sizes()).toEqual({ A: 0 });
  });
});
