import type { JobId } from '../ids.ts';
import type { SimMs } from '../units.ts';

/**
 * What a script waits for. Simulated time passes only during such a wait, and stops at the instant that ends it, so the
 * script's result does not depend on the speed of the clock or of the computer.
 */
export type ScriptWait = {
  /** The wait ends at this time at the latest. */
  until: SimMs | null;
  /** What ends it sooner: any event, after which the script looks again; the end of a job; or nothing. */
  endsWith: 'event' | JobId | null;
};
