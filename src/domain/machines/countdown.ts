/** When work that is under way will end, if nothing else happens. The engine says it, and views count down to it. */
import type { VmId } from '../ids.ts';
import type { SimMs } from '../units.ts';

export type Countdown = {
  /** The end of the present step. */
  until: SimMs;
  /** The lengths of the steps that follow. */
  laterMs: number[];
  /** From this instant on, the step is so late that its end cannot be told. */
  overdueAt?: SimMs;
  /** A fault puts it in doubt, so it is not shown. A drill hides this. */
  isHeld?: true;
};

/** A virtual machine whose end cannot be told has no entry. */
export type CountdownTable = Partial<Record<VmId, Countdown>>;

export type Countdowns = {
  /** Until a starting virtual machine is available: the boot, then the application. */
  start: CountdownTable;
  migration: CountdownTable;
  /** Until its files are transferred. */
  move: CountdownTable;
  /** Until its files are copied to its backup, or from it. */
  backup: CountdownTable;
};

export const NO_COUNTDOWNS: Countdowns = { start: {}, migration: {}, move: {}, backup: {} };

/** Returns what is left of the present step and of each later one; null where that cannot be told. */
export const stepsLeftMs = (countdown: Countdown | undefined, now: SimMs): number[] | null =>
  !countdown || countdown.isHeld || now >= (countdown.overdueAt ?? Infinity)
    ? null
    : [Math.max(0, countdown.until - now), ...countdown.laterMs];

export const timeLeftMs = (countdown: Countdown | undefined, now: SimMs): number | null =>
  stepsLeftMs(countdown, now)?.reduce((sum, ms) => sum + ms) ?? null;
