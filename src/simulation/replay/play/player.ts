/**
 * Runs an engine and executes timed steps along the way. Like a user's action, a step runs after everything else at its
 * time. The worker, the headless runner, replays, Compare and stories all use this player, so they agree.
 * `scripts/golden.test.ts` checks that each scenario ends in the same state in the runner, the worker and Compare.
 *
 * This is the only loop that merges the engine's queue with timed steps. Each caller decides what a refused action
 * means. Forecasts and recovery plans inspect a copy from event to event, and have their own loops.
 */
import type { SimMs } from '../../domain/units.ts';
import { step, type Engine } from '../../engine/wiring/core.ts';

/** A step that returns `'stop'` counts as taken, and interrupts the run at its instant. */
export type Step = { at: SimMs; take: (engine: Engine) => 'stop' | void };

export type Player = {
  /** The next instant at which a step or the engine has something to do. */
  nextAt: () => SimMs | null;
  /** Runs up to and including `at`. Returns false if a step stopped the run; the next call continues after that step. */
  runUntil: (at: SimMs) => boolean;
  /** Runs to the next instant with an event. Returns false if nothing is left to do. */
  step: () => boolean;
  /** The number of steps that have been taken. */
  readonly taken: number;
};

type Options = {
  /** The number of steps already taken, as when the engine continues from a snapshot. */
  taken?: number;
  /** Called after each instant at which something was due, once all steps of that instant are taken. */
  afterInstant?: () => void;
};

/** `steps` must be sorted by time. More can be appended while the player runs. */
export const createPlayer = (
  engine: Engine,
  steps: readonly Step[],
  { taken = 0, afterInstant }: Options = {},
): Player => {
  const nextAt = () => {
    const pending = engine.nextAt();
    return taken < steps.length ? Math.min(steps[taken].at, pending ?? Infinity) : pending;
  };

  const runStraight = (end: SimMs): boolean => {
    while (taken < steps.length && steps[taken].at <= end) {
      const { at, take } = steps[taken];
      engine.runUntil(at);
      taken += 1;
      if (take(engine) === 'stop') return false;
    }
    engine.runUntil(end);
    return true;
  };

  const runUntil = (end: SimMs): boolean => {
    if (afterInstant)
      for (let at = nextAt(); at !== null && at <= end; at = nextAt()) {
        if (!runStraight(at)) return false;
        afterInstant();
      }
    return runStraight(end);
  };

  return {
    nextAt,
    runUntil,
    step: () => step(engine.world, nextAt, runUntil),
    get taken() {
      return taken;
    },
  };
};
