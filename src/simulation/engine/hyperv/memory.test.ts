/** Dynamic Memory where machines are kept, moved and looked at. */
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../domain/scenario.ts';
import { lazyEngineParts } from '../wiring/lazy-rules.ts';
import { engineOn } from '../wiring/core.ts';
import { createEngine, type Engine } from '../engine.ts';
import { assignedMB } from './memory.ts';
import { checkInvariants } from '../invariants.ts';
import { stateHash } from '../kernel/hash.ts';
import { answer } from '../answers/queries.ts';
import { storedForm } from '../stored/form.ts';
import { readWorld } from '../stored/read.ts';
import { datacenter } from '../testing/datacenters.ts';
import { accepted, eventsOf, inject } from '../testing/run.ts';
import { wiring } from '../wiring/wiring.ts';

const vm = 'vm:1';
const MINUTE = 60_000;

/** It starts with 1 GB, needs 2,000 MB, and has 2,400 MB. */
const opened = (change: (scenario: Scenario) => void = () => {}): Engine => {
  const scenario = datacenter({
    nodes: 2,
    vmsPerNode: 1,
    os: '2008R2',
    jitter: false,
    vm: () => ({
      ramMB: 1_024,
      dynamicMemory: { maximumMB: 8_192, bufferPercent: 20, weight: 5_000, demandMB: 2_000 },
    }),
  });
  change(scenario);
  return createEngine(scenario);
};

const wait = (engine: Engine, ms: number) => {
  engine.runUntil(engine.world.now + ms);
  expect(checkInvariants(engine.world)).toEqual([]);
};

describe('a checkpoint of a machine with Dynamic Memory', () => {
  it('keeps what it had, and going back needs as much again', () => {
    const engine = opened();
    const { world } = engine;
    const used = world.luns[world.vms[vm]!.luns[0]!]!.usedMB;
    accepted(engine, 'createCheckpoint', { vm, checkpoint: 'A', description: '' });
    expect(world.luns[world.vms[vm]!.luns[0]!]!.usedMB).toBe(used + 2_400);
    wait(engine, MINUTE);
    accepted(engine, 'turnOffVm', { vm });
    wait(engine, MINUTE);
    expect(assignedMB(world, vm)).toBe(1_024);
    accepted(engine, 'restoreCheckpoint', { vm, checkpoint: 'A' });
    wait(engine, 1_000);
    expect([world.vms[vm]!.phase.kind, assignedMB(world, vm)]).toEqual(['saved', 2_400]);
    accepted(engine, 'startVm', { vm });
    wait(engine, 2 * MINUTE);
    expect([world.vms[vm]!.phase.kind, world.vms[vm]!.heldMB]).toEqual(['running', null]);
  });

  it('is in the way of other RAM, and not of another weight', () => {
    const engine = opened();
    accepted(engine, 'turnOffVm', { vm });
    accepted(engine, 'createCheckpoint', { vm, checkpoint: 'A', description: '' });
    const settings = { maximumMB: 8_192, bufferPercent: 20, weight: 10_000 };
    expect(engine.order('configureMemory', { vm, ramMB: 2_048 })).toMatchObject({
      because: 'memory-has-checkpoints',
    });
    expect(engine.order('configureMemory', { vm, dynamicMemory: settings })).toMatchObject({ ok: true });
  });
});

it('given a LUN that is almost full, when the machine is saved, then its file has room for all of its memory', () => {
  const engine = opened();
  const { luns } = engine.world.vms[vm]!;
  inject(engine, { kind: 'lunFill', lun: luns[0]!, freeMB: 500 });
  accepted(engine, 'saveVm', { vm });
  expect(assignedMB(engine.world, vm)).toBe(2_400);
  expect(eventsOf(engine, 'vmSaving').map(({ data }) => data!.megabytes)).toEqual([1_920]);
  wait(engine, MINUTE);
  expect(engine.world.vms[vm]!.phase.kind).toBe('saved');
});

describe('the memory file', () => {
  const lunOf = ({ world }: Engine) => world.luns[world.vms[vm]!.luns[0]!]!;

  it('given a machine that is turned off, then all that its file had grown to is free again', () => {
    const engine = opened();
    const used = lunOf(engine).usedMB;
    accepted(engine, 'turnOffVm', { vm });
    wait(engine, MINUTE);
    expect(used - lunOf(engine).usedMB).toBe(2_400);
  });

  it('given a LUN with 500 MB free, when the buffer is doubled, then memory grows by 300 MB and is Low', () => {
    const engine = opened();
    inject(engine, { kind: 'lunFill', lun: lunOf(engine).id, freeMB: 500 });
    const dynamicMemory = { maximumMB: 8_192, bufferPercent: 40, weight: 5_000 };
    accepted(engine, 'configureMemory', { vm, dynamicMemory });
    wait(engine, MINUTE);
    expect(answer(engine, 'memory', { vm })).toMatchObject({ assignedMB: 2_700, status: 'Low' });
    expect(eventsOf(engine, 'memoryFileFull').map(({ data }) => data)).toEqual([
      { fileMB: 2_700, needMB: 2_800, loggedBy: 'host:1' },
    ]);
  });

  it('given a machine that version 15 stored, then its memory is not limited by its file until its next cold start', () => {
    const stored = { ...storedForm(opened().world), version: 15 };
    const engine = engineOn(readWorld(stored, null), wiring, () => lazyEngineParts);
    const seen = () => [assignedMB(engine.world, vm), engine.world.vms[vm]!.memoryFileMB];
    expect(seen()).toEqual([2_400, null]);
    for (const action of ['turnOffVm', 'startVm'] as const) {
      accepted(engine, action, { vm });
      wait(engine, 5 * MINUTE);
    }
    expect(seen()).toEqual([2_400, 2_400]);
  });

  it.each(['a', 'b', 'c'])(
    'given the varying demand of seed %s and room on the LUN, then the file never holds memory back, and stops growing after a day',
    (seed) => {
      const engine = createEngine(datacenterWithJitter(), { seed });
      for (let minute = 0; minute < 25 * 60; minute += 1) {
        engine.runUntil(minute * MINUTE);
        expect(answer(engine, 'memory', { vm })!.status).toBe('OK');
      }
      const { dynamicMemory, memoryFileMB } = engine.world.vms[vm]!;
      expect(memoryFileMB).toBe(Math.ceil((Math.max(...dynamicMemory!.demandMB) * 120) / 100));
      expect(engine.nextAt()).toBeNull();
    },
  );
});

it('given a live migration that fails, then what it held on to is shared out again', () => {
  const engine = opened();
  accepted(engine, 'liveMigrate', { vm, to: 'host:2' });
  wait(engine, 5_000);
  expect(engine.world.vms[vm]!.heldMB).toBe(2_400);
  inject(engine, { kind: 'nodePowerLoss', host: 'host:2' });
  wait(engine, MINUTE);
  expect([engine.world.vms[vm]!.phase.kind, engine.world.vms[vm]!.heldMB]).toEqual(['running', null]);
});

it('given another node with room for its startup RAM only, then nobody places it there while it has more', () => {
  const placed = (demandMB: number) => {
    const engine = opened(({ hosts, vms }) => {
      hosts[1]!.ramMB = 2_048 + 1_500;
      vms[0]!.dynamicMemory!.demandMB = demandMB;
      vms[1]!.state = 'off';
    });
    const [departure] = answer(engine, 'departures', { host: 'host:1', machines: 'move' })!.items;
    return [departure!.to, departure!.why];
  };
  expect(placed(500)).toEqual(['host:2', null]);
  expect(placed(2_000)).toEqual([null, 'NODE2 does not have enough memory']);
});

it('given somebody who looks all the time, then nothing else happens than without', () => {
  const [watched, alone] = [opened(), opened()];
  for (const engine of [watched, alone]) accepted(engine, 'quickMigrate', { vm, to: 'host:2' });
  for (let i = 0; i < 100; i += 1) {
    watched.runUntil(i * 700);
    expect(answer(watched, 'memory', { vm })).not.toBeNull();
  }
  for (const engine of [watched, alone]) engine.runUntil(2 * MINUTE);
  expect(stateHash(watched.world)).toBe(stateHash(alone.world));
});

it('given drawn demands, then each hour has its own, within a fifth of the typical one, and the same for one seed', () => {
  const [first, again, other] = ['a', 'a', 'b'].map(
    (seed) => createEngine(datacenterWithJitter(), { seed }).world.vms[vm]!.dynamicMemory!.demandMB,
  );
  expect(new Set(first).size).toBeGreaterThan(12);
  expect(first!.every((mb) => mb >= 1_600 && mb <= 2_400)).toBe(true);
  expect(again).toEqual(first);
  expect(other).not.toEqual(first);
});

const datacenterWithJitter = (): Scenario =>
  datacenter({
    nodes: 2,
    vmsPerNode: 1,
    os: '2008R2',
    jitter: true,
    vm: () => ({
      dynamicMemory: { maximumMB: 8_192, bufferPercent: 20, weight: 5_000, demandMB: 2_000 },
    }),
  });

describe('static memory of a running guest', () => {
  it('shrinks only to what the guest has in use, which no change alters', () => {
    const sized = () => ({ guest: 'windows-2022', ramMB: 8_192, usedMB: 6_144 }) as const;
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1, os: '2022', vm: sized }));
    expect(engine.order('configureMemory', { vm, ramMB: 6_142 })).toMatchObject({
      because: 'memory-does-not-fit',
      facts: { why: 'its guest is using 6 GB (6144 MB)' },
    });
    for (const ramMB of [10_240, 6_144]) {
      accepted(engine, 'configureMemory', { vm, ramMB });
      wait(engine, MINUTE);
      expect(engine.world.vms[vm]).toMatchObject({ ramMB, usedMB: 6_144 });
    }
  });
});

it('given 2008, then the refusal to change memory does not speak of Dynamic Memory', () => {
  const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1, os: '2008' }));
  expect(engine.order('configureMemory', { vm, ramMB: 4_096 })).toMatchObject({
    facts: { why: 'Its memory can be changed only while it is stopped' },
  });
});
