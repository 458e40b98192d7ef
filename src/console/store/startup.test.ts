/** One progress from power on to available, whatever happens on the way. */
import { describe, expect, it } from 'vitest';
import type { FaultId } from '../../simulation/domain/ids.ts';
import { KINDS } from '../../simulation/domain/records.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import type { Engine } from '../../simulation/engine/wiring/core.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { datacenter, type Shape } from '../../simulation/engine/testing/datacenters.ts';
import { accepted, hostNamed, inject, vmNamed } from '../../simulation/engine/testing/run.ts';
import type { Vm } from '../../simulation/domain/records/virtual-machines.ts';
import type { Tables } from './datacenter-store.ts';
import { activityOf, activityProgress, activityText } from './selectors/vms/vm-activity.ts';

type Change = (engine: Engine, vm: Vm) => void;

/** What is shown of VM01 each quarter of a second from its start until it is available; changes come at their second. */
const watched = (shape: Partial<Shape>, changes: Record<number, Change> = {}) => {
  const engine = createEngine(datacenter({ ...shape, nodes: 2, vmsPerNode: 3 }));
  const id = vmNamed(engine, 'VM01');
  const machine = () => engine.world.vms[id] as Vm;
  for (const vm of Object.values(engine.world.vms)) accepted(engine, 'turnOffVm', { vm: vm.id });
  for (const vm of Object.values(engine.world.vms)) accepted(engine, 'startVm', { vm: vm.id });
  const shown: { text: string; progress: number }[] = [];
  for (let tick = 0; tick < 4 * 3_600 && !isServing(machine()); tick += 1) {
    changes[tick / 4]?.(engine, machine());
    engine.runUntil(tick * 250);
    const tables = Object.fromEntries(
      KINDS.map((kind) => [kind, new Map(Object.entries(engine.world[kind]))]),
    ) as unknown as Tables;
    const activity = activityOf(machine(), tables, engine.world.now);
    const progress = activityProgress(activity);
    if (progress !== null) shown.push({ text: activityText(activity), progress });
  }
  return { shown, serves: isServing(machine()) };
};

const pausedFor = (from: number, seconds: number): Record<number, Change> => ({
  [from]: (engine, { id }) => accepted(engine, 'pauseVm', { vm: id }),
  [from + seconds]: (engine, { id }) => accepted(engine, 'resumeVm', { vm: id }),
});

const storageLostFor = (from: number, seconds: number): Record<number, Change> => {
  let fault: FaultId;
  return {
    [from]: (engine) => {
      const host = hostNamed(engine, 'NODE1');
      fault = inject(engine, { kind: 'hostStorageLoss', host });
    },
    [from + seconds]: (engine) => accepted(engine, 'healFault', { fault }),
  };
};

const TIMINGS = ['reference', 'calibrated'] as const;
const CASES: [string, Record<number, Change>][] = [
  ['nothing else happens', {}],
  ['it is paused while it boots', pausedFor(20, 600)],
  ['it is paused while its application starts', pausedFor(70, 600)],
  ['its storage stalls while it boots', storageLostFor(30, 15)],
  ['its storage stalls when its application starts', storageLostFor(60, 15)],
];

describe.each(TIMINGS)('a start with %s times', (profile) => {
  it.each(CASES)(
    'given that %s, then progress never goes back, and ends when it is available',
    (_, changes) => {
      const { shown, serves } = watched({ profile }, changes);
      expect(serves).toBe(true);
      const all = shown.map(({ progress }) => progress);
      expect(all).toEqual(all.toSorted((a, b) => a - b));
      expect(all[0]).toBeLessThan(5);
      expect(all.at(-1)).toBeGreaterThan(80);
      expect(Math.max(...all)).toBeLessThan(100);
      const words = shown.map(({ text }) => text.replace(/ \d+ %$/, ''));
      expect([...new Set(words)]).toEqual(['Starting', 'Booting', 'Starting the application']);
    },
  );
});
