/** The engine and the yardstick under the churn, each round in a fresh process. */
import { SECOND } from '../src/simulation/domain/units.ts';
import type { Timed } from './child.ts';
import type { Size } from './datacenter.ts';
import { ENGINE_MEASURES } from './engine-measures.ts';
import { inChild } from './in-child.ts';
import type { Parts } from './played.ts';
import { infoRow, type Row } from './row.ts';

export type Case = Size & { must: number; goal: number; seconds: number; yardstickSeconds: number };

/** About as many migrations in each; the yardstick is so much slower that it plays only the beginning. */
export const CASES: readonly Case[] = [
  { hosts: 16, vms: 1_024, must: 200_000, goal: 2_000_000, seconds: 400_000, yardstickSeconds: 20_000 },
  { hosts: 400, vms: 8_000, must: 20_000, goal: 200_000, seconds: 50_000, yardstickSeconds: 1_000 },
  { hosts: 1_000, vms: 25_000, must: 8_000, goal: 80_000, seconds: 16_000, yardstickSeconds: 400 },
];
export const LARGEST = { hosts: 1_000, vms: 25_000 };

/** From 100,000 migrations on the compiler knows the ways that the rules go, and the heap has the size that it keeps. */
export const partsOf = (size: Size, seconds: number, quick: boolean): Parts => ({
  size,
  partMs: (quick ? seconds / 2 : seconds) * SECOND,
  parts: quick ? 2 : 7,
});

export const sizeText = ({ hosts, vms }: Size) => `${hosts} hosts / ${vms} VMs`;
const whole = (value: number) => Math.round(value).toLocaleString('en-US');

/** Simulated seconds in a second of processor time: what the wall would show if the machine did nothing else. */
const effort = (rounds: readonly Timed[]): number =>
  Math.max(...rounds.map(({ simulatedMs, cpuMs }) => simulatedMs / cpuMs));

const fastest = (parts: readonly Timed[]): Timed => parts.reduce((a, b) => (b.cpuMs < a.cpuMs ? b : a));

const howEngine = (played: Timed, parts: number): string =>
  `fastest of ${parts} parts; ${whole(played.simulatedMs / SECOND)} s simulated, ${whole(played.events)} queue entries, ${whole(played.facts)} facts, ` +
  `${whole(played.migrations)} migrations, ${whole(played.failovers)} failovers, ${played.refused} refused`;

const rowsOf = async (
  { must, goal, seconds, yardstickSeconds, ...size }: Case,
  quick: boolean,
): Promise<Row[]> => {
  const engine: Timed[] = [];
  const yardstick: Timed[] = [];
  for (let turn = 0; turn < (quick ? 1 : 2); turn += 1) {
    engine.push(...(await inChild('engine', partsOf(size, seconds, quick))));
    yardstick.push(...(await inChild('yardstick', partsOf(size, yardstickSeconds, quick))));
  }
  const [mine, theirs] = [fastest(engine), fastest(yardstick)];
  const events = ({ events, simulatedMs }: Timed) => events / simulatedMs;
  return [
    {
      what: `simulated s per s of processor time, ${sizeText(size)}`,
      value: effort(engine),
      unit: '',
      better: 'more',
      must,
      goal,
      how: howEngine(mine, engine.length),
    },
    infoRow(
      '  against the yardstick',
      effort(engine) / effort(yardstick),
      'times',
      `by processor time; the yardstick does ${whole(effort(yardstick))}, with ${whole(events(theirs) / events(mine))} times as many events`,
    ),
  ];
};

export const engineRows = async (quick: boolean): Promise<Row[]> => {
  const rows: Row[] = [];
  for (const each of CASES) rows.push(...(await rowsOf(each, quick)));
  return quick ? rows : [...rows, ...ENGINE_MEASURES.years()];
};

export const memoryRows = async (quick: boolean): Promise<Row[]> => {
  const seconds = quick ? 2_000 : 16_000;
  const task = { size: LARGEST, warmUpMs: 0, simulatedMs: seconds * SECOND };
  const { atRestMB, afterMB } = await inChild('memory', task);
  return [
    infoRow(
      'engine memory in Node, 25,000 VMs',
      afterMB,
      'MB',
      `as in Chromium, where a pointer takes half as much; ${whole(atRestMB)} MB at rest`,
    ),
  ];
};

/** What comes from storage is the same datacenter, and should be as fast. */
const storedRow = async (quick: boolean): Promise<Row> => {
  const [smallest] = CASES;
  const parts = partsOf({ hosts: smallest.hosts, vms: smallest.vms }, smallest.seconds, quick);
  const built = effort(await inChild('engine', parts));
  const stored = effort(await inChild('stored', parts));
  return infoRow(
    'from storage, against one that was built',
    stored / built,
    'times',
    `${sizeText(smallest)}, by processor time: ${whole(stored)} and ${whole(built)} simulated s a second`,
  );
};

export const frameRows = async (quick: boolean): Promise<Row[]> => {
  const task = { size: LARGEST, warmUpMs: 400 * SECOND, simulatedMs: (quick ? 100 : 1_000) * SECOND };
  const frames = await inChild('frames', task);
  const of = `${frames.frames} frames of two simulated seconds (20x), 25,000 VMs`;
  const MB = (bytes: number) => `${(bytes / 1_000_000).toFixed(1)} MB`;
  return [
    infoRow(
      'frame, taken and serialised',
      frames.meanMs,
      'ms',
      `mean of ${of}; worst ${frames.worstMs.toFixed(1)} ms`,
    ),
    infoRow('frame, size', frames.meanBytes / 1_000, 'kB', `mean of ${of}`),
    infoRow('full frame', frames.fullMs, 'ms', `${MB(frames.fullBytes)}, for a window that opens`),
    infoRow(
      'snapshot and restore',
      frames.snapshotMs + frames.restoreMs,
      'ms',
      `copy ${whole(frames.snapshotMs)} ms, structured clone and engine ${whole(frames.restoreMs)} ms, ${MB(frames.snapshotBytes)}`,
    ),
    await storedRow(quick),
  ];
};
