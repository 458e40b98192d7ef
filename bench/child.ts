/** One measurement in a process of its own: `node --expose-gc child.ts TASK '{"size":…}'` prints its result as JSON. */
import { serialize } from 'node:v8';
import { allEntities, reopenEngine, type Engine } from '../src/simulation/engine/engine.ts';
import { storedForm } from '../src/simulation/engine/stored/form.ts';
import type { VmId } from '../src/simulation/domain/ids.ts';
import { SECOND, type SimMs } from '../src/simulation/domain/units.ts';
import { churnOf } from './churn.ts';
import type { Size } from './datacenter.ts';
import { measureMemory } from './heap.ts';
import { benchEngine, runChurnStep, playEngine } from './play-engine.ts';
import { benchYardstick, playYardstick } from './play-yardstick.ts';
import { playParts, type Parts, type Played } from './played.ts';
import { msOf } from './row.ts';

export type Task = { size: Size; warmUpMs: SimMs; simulatedMs: SimMs };
export type Timed = Played & { cpuMs: number };
export type Frames = {
  frames: number;
  meanMs: number;
  worstMs: number;
  meanBytes: number;
  fullMs: number;
  fullBytes: number;
  snapshotMs: number;
  restoreMs: number;
  snapshotBytes: number;
};

const took = <T>(run: () => T): { ms: number; value: T } => {
  let value!: T;
  return { ms: msOf(() => (value = run())), value };
};

const timed = (play: () => Played): Timed => {
  const { ms, value } = took(play);
  return { ...value, cpuMs: ms };
};

const heapMB = (): number => {
  for (let i = 0; i < 3; i += 1) globalThis.gc!();
  return process.memoryUsage().heapUsed / 1_000_000;
};

/** As at twenty-fold speed: a frame every 100 ms holds what two simulated seconds have changed. */
const FRAME_HOLDS: SimMs = 2 * SECOND;

const frames = ({ size, warmUpMs, simulatedMs }: Task): Frames => {
  const engine = benchEngine(size);
  playEngine(engine, size, warmUpMs);
  const from = engine.world.now;
  const events = churnOf(size, from, from + simulatedMs);
  const vms = Object.keys(engine.world.vms) as VmId[];
  const ms: number[] = [];
  let bytes = 0;
  for (let to = from + FRAME_HOLDS; to <= from + simulatedMs; to += FRAME_HOLDS) {
    while (events.length > 0 && events[0].at < to) {
      engine.runUntil(events[0].at);
      runChurnStep(engine, events.shift()!, vms);
    }
    engine.runUntil(to);
    const frame = took(() => serialize(engine.takeChanges()));
    ms.push(frame.ms);
    bytes += frame.value.byteLength;
  }
  const full = took(() => serialize(allEntities(engine.world)));
  const snapshot = took(() => storedForm(engine.world));
  const restored = took(() => reopenEngine(structuredClone(snapshot.value), null));
  return {
    frames: ms.length,
    meanMs: ms.reduce((sum, each) => sum + each, 0) / ms.length,
    worstMs: Math.max(...ms),
    meanBytes: bytes / ms.length,
    fullMs: full.ms,
    fullBytes: full.value.byteLength,
    snapshotMs: snapshot.ms,
    restoreMs: restored.ms,
    snapshotBytes: serialize(snapshot.value).byteLength,
  };
};

const playOn = (engine: Engine, task: Parts): Timed[] =>
  playParts(task, (forMs) => timed(() => playEngine(engine, task.size, forMs)));

const tasks = {
  engine: (task: Parts) => playOn(benchEngine(task.size), task),
  /** As after a reload of the page. */
  stored: (task: Parts) =>
    playOn(reopenEngine(structuredClone(storedForm(benchEngine(task.size).world)), null), task),
  yardstick: (task: Parts): Timed[] => {
    const yardstick = benchYardstick(task.size);
    return playParts(task, (forMs) => timed(() => playYardstick(yardstick, task.size, forMs)));
  },
  memory: ({ size, simulatedMs }: Task) => measureMemory(size, simulatedMs, heapMB),
  frames,
};
export type Tasks = typeof tasks;

if (import.meta.main) {
  const [name, task] = process.argv.slice(2);
  const run = tasks[name as keyof Tasks] as (task: unknown) => unknown;
  console.log(JSON.stringify(run(JSON.parse(task))));
}
