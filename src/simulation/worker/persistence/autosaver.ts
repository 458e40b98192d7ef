/** Decides when to store: the position of the clock often, checkpoints only as often as a quick reload requires. */
import type { Clock } from '../environment.ts';
import type { Checkpoint } from '../../replay/timeline/timeline.ts';
import type { ClockMark } from './journal.ts';
import type { Recorder } from './recorder.ts';

const MARK_EVERY_MS = 1_000;
const CHECKPOINT_EVERY_MS = 10_000;
/** Computing time that a reload may have to repeat. After more work than this, a checkpoint is taken. */
const MAX_WORK_MS = 1_000;
/** Taking checkpoints costs at most this fraction of the time. */
const COST_FACTOR = 20;
const SETTLE_MS = 2_000;

export type Autosaver = {
  /** To be called after each slice of simulation, with the time that it took. */
  worked: (busyMs: number) => void;
  /**
   * To be called after an action, which is already stored. Takes a checkpoint a little later, but not so often that it
   * slows the simulation down.
   */
  soon: () => void;
  /** Resolves when the position of the clock is stored. */
  mark: () => Promise<void>;
  /** Stores the clock and a checkpoint immediately, as when no window is visible any more. */
  now: () => Promise<void>;
};

type Options = {
  clock: Clock;
  recorder: Pick<Recorder, 'checkpoint' | 'mark'>;
  checkpoint: () => Checkpoint | null;
  mark: () => ClockMark | null;
};

export const createAutosaver = ({ clock, recorder, checkpoint, mark: markNow }: Options): Autosaver => {
  let markedAt = 0;
  let checkpointAt = 0;
  let cost = 0;
  let work = 0;
  let settling = false;

  const mark = async () => {
    const mine = markNow();
    if (!mine) return;
    markedAt = clock.now();
    await recorder.mark(mine);
  };

  const takeCheckpoint = async () => {
    const began = clock.now();
    const taken = checkpoint();
    if (!taken) return;
    const stored = recorder.checkpoint(taken);
    checkpointAt = clock.now();
    cost = checkpointAt - began;
    work = 0;
    await stored;
  };

  const untilAffordableMs = () => checkpointAt + cost * COST_FACTOR - clock.now();

  const soon = () => {
    if (settling) return;
    settling = true;
    clock.schedule(
      () => {
        settling = false;
        // The running simulation may have taken a checkpoint meanwhile.
        if (untilAffordableMs() > SETTLE_MS) soon();
        else void takeCheckpoint();
      },
      Math.max(SETTLE_MS, untilAffordableMs()),
    );
  };

  return {
    worked: (busyMs) => {
      work += busyMs;
      const since = clock.now() - checkpointAt;
      const due = since >= CHECKPOINT_EVERY_MS || work >= MAX_WORK_MS;
      if (due && since >= cost * COST_FACTOR) void takeCheckpoint();
      if (clock.now() - markedAt >= MARK_EVERY_MS) void mark();
    },
    soon,
    mark,
    now: async () => {
      await Promise.all([mark(), takeCheckpoint()]);
    },
  };
};
