/** The expected end of work in progress, if nothing else happens. The engine calculates it, and views count down to it. */
import type { VmId } from '../ids.ts';
import type { SimMs } from '../units.ts';

export type Countdown = {
  /** The end of the current step. */
  until: SimMs;
  /** The lengths of the steps that follow. */
  laterMs: number[];
  /** From this time on, the step is so late that its end cannot be predicted. */
  overdueAt?: SimMs;
  /**
   * Set if a fault may delay or fail the work, so the countdown is not shown. Drills remove this flag, since it would
   * reveal the fault.
   */
  isHeld?: true;
};

/** A virtual machine without a predictable end has no entry. */
export type CountdownTable = Partial<Record<VmId, Countdown>>;

export type Countdowns = {
  /** Until a starting virtual machine is available: the boot, then the application. */
  start: CountdownTable;
  migration: CountdownTable;
  /** Until the files of a moving virtual machine are transferred. */
  move: CountdownTable;
  /** Until a virtual machine's files are copied to or from its backup. */
  backup: CountdownTable;
};

export const NO_COUNTDOWNS: Countdowns = { start: {}, migration: {}, move: {}, backup: {} };

/** Returns the time left in the current step and in each later one; null if that cannot be predicted. */
export const stepsLeftMs = (countdown: Countdown | undefined, now: SimMs): number[] | null =>
  !countdown || countdown.isHeld || now >= (countdown.overdueAt ?? Infinity)
    ? null
    : [Math.max(0, countdown.until - now), ...countdown.laterMs];

export const timeLeftMs = (countdown: Countdown | undefined, now: SimMs): number | null =>
  stepsLeftMs(countdown, now)?.reduce((sum, ms) => sum + ms) ?? null;
