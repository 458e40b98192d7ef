import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { balanceMemory, memoryDemandAt, distributeByWeight } from './dynamic-memory.ts';
import { guaranteedMB, vmMemoryMB } from '../hosts/memory.ts';
import type { GuestPhase, Vm } from '../records/virtual-machines.ts';
import { HOUR, MINUTE } from '../units.ts';

type Machine = Parameters<typeof balanceMemory>[1][number];
type Settings = {
  needs?: number;
  ramMB?: number;
  maximumMB?: number;
  weight?: number;
  bufferPercent?: number;
};

const running = (kind: GuestPhase['kind'] = 'ready'): Vm['phase'] =>
  ({ kind: 'running', on: 'host:1', since: 0, guest: { kind, since: 0 } }) as Vm['phase'];

const machine = (n: number, settings: Settings = {}, other: Partial<Machine> = {}): Machine => {
  const { needs = 2_000, ramMB = 1_024, maximumMB = 65_536, weight = 5_000, bufferPercent = 20 } = settings;
  return {
    id: `vm:${n}`,
    guest: 'windows-2008-full',
    integrationServices: true,
    ramMB,
    heldMB: null,
    memoryFileMB: maximumMB,
    memoryFileGrows: true,
    phase: running(),
    dynamicMemory: { maximumMB, weight, bufferPercent, demandMB: [needs] },
    ...other,
  };
};

const states = (freeMB: number, ...machines: Machine[]) => [...balanceMemory(freeMB, machines, 0).values()];

describe('sharing out what is free', () => {
  const needs = fc.array(fc.record({ needMB: fc.nat(70_000), weight: fc.nat(10_000) }), { maxLength: 20 });

  it('gives nobody more than it needs, and never more than there is', async () => {
    await fc.assert(
      fc.property(fc.nat(300_000), needs, (freeMB, all) => {
        const got = distributeByWeight(freeMB, all);
        expect(got.every((mb, i) => mb >= 0 && mb <= all[i]!.needMB)).toBe(true);
        const sum = got.reduce((total, mb) => total + mb, 0);
        expect(sum).toBeLessThanOrEqual(freeMB);
        const wanted = all.reduce((total, { needMB }) => total + needMB, 0);
        // What is left where somebody wants more is less than a MiB for each.
        expect(sum).toBeGreaterThanOrEqual(Math.min(wanted, freeMB - all.length));
      }),
    );
  });

  it('given equal needs, then who weighs more gets no less', async () => {
    await fc.assert(
      fc.property(fc.nat(9_000), fc.nat(10_000), fc.nat(10_000), (freeMB, a, b) => {
        const [first, second] = distributeByWeight(freeMB, [
          { needMB: 6_000, weight: Math.max(a, b) },
          { needMB: 6_000, weight: Math.min(a, b) },
        ]);
        expect(first! + 1).toBeGreaterThanOrEqual(second!);
      }),
    );
  });
});

describe('what a machine with Dynamic Memory has', () => {
  it('given enough, then what its guest needs and a buffer, between startup and maximum RAM', () => {
    expect(
      states(60_000, machine(1), machine(2, { needs: 500 }), machine(3, { needs: 9_000, maximumMB: 8_192 })),
    ).toEqual([
      { assignedMB: 2_400, demandMB: 2_000, status: 'OK' },
      { assignedMB: 1_024, demandMB: 500, status: 'OK' },
      { assignedMB: 8_192, demandMB: 9_000, status: 'Warning' },
    ]);
  });

  it('given too little for buffers, then all have what they need; given less, then startup RAM remains', () => {
    expect(states(2_100, machine(1), machine(2)).map(({ status }) => status)).toEqual(['Low', 'Low']);
    expect(states(-500, machine(1))).toEqual([{ assignedMB: 1_024, demandMB: 2_000, status: 'Warning' }]);
  });

  it.each<[string, Partial<Machine>]>([
    ['is not supported', { guest: 'windows-2000' }],
    ['has no integration components', { integrationServices: false }],
    ['boots', { phase: running('booting') }],
    ['hangs', { phase: running('hung') }],
  ])('given a guest that %s, then it keeps what it has', (_, other) => {
    expect(states(60_000, machine(1, {}, other))).toEqual([
      { assignedMB: 1_024, demandMB: null, status: null },
    ]);
  });

  it('given one that is on its way, then what it has does not change, and what it needs may', () => {
    expect(states(60_000, machine(1, {}, { heldMB: 1_500 }))).toEqual([
      { assignedMB: 1_500, demandMB: 2_000, status: 'Warning' },
    ]);
  });

  it('never is more than the host has, whatever they need', async () => {
    const any = fc.record({
      needs: fc.nat(70_000),
      ramMB: fc.integer({ min: 32, max: 4_096 }),
      maximumMB: fc.integer({ min: 4_096, max: 65_536 }),
      weight: fc.nat(10_000),
      bufferPercent: fc.integer({ min: 5, max: 2_000 }),
    });
    await fc.assert(
      fc.property(fc.nat(200_000), fc.array(any, { maxLength: 16 }), (freeMB, all) => {
        const machines = all.map((settings, n) => machine(n, settings));
        const taken = [...balanceMemory(freeMB, machines, 0)].map(
          ([, { assignedMB }], i) => vmMemoryMB(assignedMB) - vmMemoryMB(guaranteedMB(machines[i]!)),
        );
        expect(taken.every((mb) => mb >= 0)).toBe(true);
        expect(taken.reduce((sum, mb) => sum + mb, 0)).toBeLessThanOrEqual(freeMB);
      }),
    );
  });
});

it('given what is needed at each hour, then it changes evenly between them, and after the last comes the first', () => {
  const day = [1_000, 1_600];
  expect([0, 30 * MINUTE, HOUR, HOUR + 15 * MINUTE, 2 * HOUR].map((now) => memoryDemandAt(day, now))).toEqual(
    [1_000, 1_300, 1_600, 1_450, 1_000],
  );
  expect(memoryDemandAt(day, MINUTE + 59_999)).toBe(memoryDemandAt(day, MINUTE));
});
