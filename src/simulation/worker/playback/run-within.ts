import type { Engine } from '../../engine/wiring/core.ts';
import type { SimMs } from '../../domain/units.ts';

/**
 * How many simulated instants run between two checks of the real time, because a check takes about as long as a quiet
 * instant.
 */
const INSTANTS_PER_CHECK = 32;

/**
 * Runs the simulation until `target`, or until `spent` returns true because the time budget is used up. It always stops
 * between two instants, and right after one that `interrupts`. Returns whether it reached the target.
 */
export const runWithin = (
  engine: Engine,
  target: SimMs,
  spent: () => boolean,
  interrupts?: () => boolean,
): boolean => {
  for (;;) {
    for (let i = 0; i < INSTANTS_PER_CHECK; i++) {
      const next = engine.nextAt();
      if (next === null || next > target) {
        engine.runUntil(target);
        return true;
      }
      engine.runUntil(next);
      if (interrupts?.()) return false;
    }
    if (spent()) return false;
  }
};
