import { describe, expect, it } from 'vitest';
import type { CreateVm } from '../../../domain/machines/deployment.ts';
import { MINUTE } from '../../../domain/units.ts';
import { createEngine } from '../../engine.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted, inject } from '../../testing/run.ts';

const BLANK: CreateVm = {
  name: 'NEW01',
  host: 'host:1',
  start: true,
  source: null,
  hardwareProfile: null,
  guestProfile: null,
  guest: null,
  app: null,
  ramMB: null,
  vcpus: null,
  diskMB: 10_240,
  diskType: null,
  lun: null,
  newLun: null,
  highlyAvailable: null,
};

const opened = () => {
  const scenario = datacenter({ nodes: 2, vmsPerNode: 1 });
  scenario.arrays[0].capacityMB = 4_000_000;
  const engine = createEngine(scenario);
  const { world } = engine;
  const first = Object.values(world.vms).find(({ lastHost }) => lastHost === 'host:1')!;
  const named = (name: string) => Object.values(world.vms).find((vm) => vm.name === name);
  const mountPoint = () => {
    const where = { array: null, cluster: 'cluster:1', host: null, kind: 'plain' } as const;
    accepted(engine, 'createLun', { name: 'Folder', sizeMB: 61_440, ...where, mountedUnder: first.luns[0] });
    return Object.values(world.luns).at(-1)!.id;
  };
  return { engine, world, first, root: first.luns[0], named, mountPoint };
};

describe('the path of a new LUN', () => {
  it('given two machines that are created at once with drive letters, then each gets another letter', () => {
    const { engine, world, named } = opened();
    for (const name of ['NEW01', 'NEW02'])
      accepted(engine, 'createVm', { ...BLANK, name, driveLetter: true });
    engine.runUntil(40 * MINUTE);
    const letters = ['NEW01', 'NEW02'].map((name) => world.luns[named(name)!.luns[0]].letter);
    expect(new Set(letters.filter((letter) => letter !== null)).size).toBe(2);
  });

  it('given a LUN that was created as a mount point, when a machine is created on it, then it joins the group of the root', () => {
    const { engine, world, first, root, named, mountPoint } = opened();
    const lun = mountPoint();
    accepted(engine, 'createVm', { ...BLANK, lun });
    engine.runUntil(40 * MINUTE);
    expect(named('NEW01')).toMatchObject({ group: first.group, phase: { kind: 'running' } });
    expect(world.luns[lun].mountedUnder).toBe(root);
  });

  it('given such a LUN without a machine, then it can be deleted', () => {
    const { engine, world, mountPoint } = opened();
    const lun = mountPoint();
    accepted(engine, 'deleteLun', { lun });
    expect(world.luns[lun]).toBeUndefined();
  });

  it('given a root disk that is lost meanwhile, then the job fails and leaves neither machine nor LUN', () => {
    const { engine, world, root, named } = opened();
    const before = Object.keys(world.luns);
    accepted(engine, 'createVm', { ...BLANK, mountedUnder: root });
    inject(engine, { kind: 'lunLost', lun: root });
    engine.runUntil(40 * MINUTE);
    expect([named('NEW01'), Object.keys(world.luns)]).toEqual([undefined, before]);
    expect(Object.values(world.jobs).map(({ state }) => state)).toEqual(['failed']);
  });
});
