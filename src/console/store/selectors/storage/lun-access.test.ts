import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../../simulation/domain/faults.ts';
import { KINDS } from '../../../../simulation/domain/records.ts';
import type { Lun } from '../../../../simulation/domain/records/hardware.ts';
import type { Engine } from '../../../../simulation/engine/wiring/core.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { datacenter } from '../../../../simulation/engine/testing/datacenters.ts';
import { accepted, hostNamed, vmNamed } from '../../../../simulation/engine/testing/run.ts';
import type { Tables } from '../../datacenter-store.ts';
import { lunAccess } from './lun-access.ts';

const tablesOf = ({ world }: Engine): Tables =>
  Object.fromEntries(KINDS.map((kind) => [kind, new Map(Object.entries(world[kind]))])) as unknown as Tables;

/** What is said of VM01's LUN on NODE1 some time after a fault. */
const saidAfter = (fault: (ids: { host: `host:${number}`; lun: `lun:${number}` }) => Fault, ms: number) => {
  const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1, fabric: 'iscsi-2x1g' }));
  const { world } = engine;
  const [lun] = world.vms[vmNamed(engine, 'VM01')]!.luns;
  engine.runUntil(1_000);
  accepted(engine, 'injectFault', { fault: fault({ host: hostNamed(engine, 'NODE1'), lun: lun! }) });
  engine.runUntil(1_000 + ms);
  const tables = tablesOf(engine);
  return lunAccess(tables.luns.get(lun!)!, tables);
};

describe('what stands between a LUN and its host', () => {
  it('given one path of two lost, then it waits for another one', () => {
    expect(saidAfter(({ host }) => ({ kind: 'storagePathLoss', host, path: 'active' }), 1_000)).toMatchObject(
      {
        access: 'Switching to another path from NODE1',
      },
    );
  });

  it('given every path lost, then I/O is frozen since then', () => {
    expect(saidAfter(({ host }) => ({ kind: 'hostStorageLoss', host }), 5_000)).toEqual({
      access: 'I/O from NODE1 is paused: no working path',
      accessSince: 1_000,
    });
  });

  it('given a LUN that nobody has any more, then it says since when', () => {
    expect(saidAfter(({ lun }) => ({ kind: 'lunLost', lun }), 60_000)).toEqual({
      access: 'Not presented to any host',
      accessSince: 1_000,
    });
  });

  it('given a LUN that its host has given up, then it says when that was', () => {
    const { access, accessSince } = saidAfter(({ host }) => ({ kind: 'hostStorageLoss', host }), 21_500);
    expect(access).toMatch(/^Disconnected from NODE1/);
    expect(accessSince).toBe(21_000);
  });

  it('given an array with an older fault, then it is down since it was turned off', () => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1 }));
    const [array] = Object.values(engine.world.arrays);
    const fault = (at: number, one: Fault) => {
      engine.runUntil(at);
      accepted(engine, 'injectFault', { fault: one });
    };
    fault(5_000, { kind: 'diskFailure', array: array!.id, rebuildMs: 3_600_000 });
    fault(60_000, { kind: 'arrayDown', array: array!.id });
    const lun = engine.world.luns[engine.world.vms[vmNamed(engine, 'VM01')]!.luns[0]!]!;
    expect(lunAccess({ ...lun, frozen: null } as Lun, tablesOf(engine)).accessSince).toBe(60_000);
  });

  it('given two faults that each turn an array off, then it is down since the first', () => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1 }));
    engine.runUntil(5_000);
    accepted(engine, 'injectFault', { fault: { kind: 'arrayDown', array: 'array:1' } });
    engine.runUntil(60_000);
    accepted(engine, 'injectFault', { fault: { kind: 'sitePowerLoss' } });
    const lun = engine.world.luns[engine.world.vms[vmNamed(engine, 'VM01')]!.luns[0]!]!;
    expect(lunAccess({ ...lun, frozen: null } as Lun, tablesOf(engine))).toMatchObject({
      accessSince: 5_000,
    });
  });

  it('given a full LUN, then it says what that does', () => {
    expect(saidAfter(({ lun }) => ({ kind: 'lunFill', lun, freeMB: 0 }), 60_000)).toMatchObject({
      access: 'Critically low disk space',
    });
  });
});
