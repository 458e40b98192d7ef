/**
 * Returns the engine at a position of a timeline, or as close to it as the stored data allow. It replays the journal
 * from a checkpoint, and stops at a refused action.
 */
import type { Engine } from '../../engine/wiring/core.ts';
import { createPlayer, type Step } from '../play/player.ts';
import type { Position, StoredEntry, Timeline, TimelineParts } from './timeline.ts';

type Start = { entries: number; engine: () => Engine };

/** An engine, the number of entries that it has executed, and whether it reached the requested position. */
export type Reached = { engine: Engine; entries: number; isThere: boolean };

const sound = (parts: TimelineParts, engine: Engine): Engine => {
  const [wrong] = parts.checkInvariants(engine.world);
  if (wrong !== undefined) throw new Error(wrong);
  return engine;
};

export const fromCheckpoints = (
  parts: TimelineParts,
  { record, checkpoints }: Timeline,
  to: Position,
): Start[] =>
  checkpoints
    .filter(({ entries, state }) => entries <= to.entries && state.now <= to.at)
    .map(({ entries, state }) => ({
      entries,
      engine: () => sound(parts, parts.reopenEngine(state, record.scenario)),
    }));

export const fromTheStart = (parts: TimelineParts, { record }: Timeline): Start => ({
  entries: 0,
  engine: () => parts.createEngine(record.scenario),
});

const stepOf = ({ entry: { at, name, args } }: StoredEntry): Step => ({
  at,
  take: (engine) => (engine.order(name, args).ok ? undefined : 'stop'),
});

/**
 * Replays the stored entries from a start. Stops before an entry that is missing or refused, because the later ones
 * would change a different datacenter. Throws if the start cannot be used.
 */
const play = (start: Start, entries: readonly StoredEntry[], to: Position): Reached => {
  const engine = start.engine();
  const toReplay = entries.filter(({ index }) => index >= start.entries && index < to.entries);
  const gap = toReplay.findIndex(({ index }, offset) => index !== start.entries + offset);
  const steps = (gap < 0 ? toReplay : toReplay.slice(0, gap)).map(stepOf);
  const player = createPlayer(engine, steps);
  const isRefused = !player.runUntil(steps.at(-1)?.at ?? engine.world.now);
  const done = start.entries + player.taken - Number(isRefused);
  const isThere = done === to.entries;
  if (isThere && to.at > engine.world.now) engine.runUntil(to.at);
  return { engine, entries: done, isThere };
};

/**
 * Returns the result of the first start that reaches the position, or else the one that came closest; null if none can
 * be used.
 */
export const bestReached = (
  starts: readonly Start[],
  entries: readonly StoredEntry[],
  to: Position,
): (Reached & { skipped: number }) | null => {
  let furthest: (Reached & { skipped: number }) | null = null;
  for (const [skipped, start] of starts.entries()) {
    try {
      const reached = { ...play(start, entries, to), skipped };
      if (reached.isThere) return reached;
      if (furthest === null || reached.entries > furthest.entries) furthest = reached;
    } catch {
      // This start is damaged or has an unreadable version. Another may work.
    }
  }
  return furthest;
};
