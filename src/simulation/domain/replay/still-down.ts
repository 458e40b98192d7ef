/**
 * The machines that are still down at the end of a comparison. They are counted, because their downtime would only
 * measure the length of the run.
 */
import { formatDuration } from '../../../lib/format/format.ts';
import type { SimMs } from '../units.ts';
import type { Pair } from './comparison.ts';

export type StillDown = {
  /** For each machine that is still down on the left only: its downtime on the right. */
  saved: SimMs[];
  /** For each machine that is still down on the right only: its downtime on the left. */
  lost: SimMs[];
};

export const stillDownOf = (
  machines: readonly Pair<{ downtimeMs: SimMs; isStillDown?: boolean }>[],
): StillDown => ({
  saved: machines.flatMap(({ left, right }) =>
    left.isStillDown && !right.isStillDown ? right.downtimeMs : [],
  ),
  lost: machines.flatMap(({ left, right }) =>
    right.isStillDown && !left.isStillDown ? left.downtimeMs : [],
  ),
});

/** Describes these machines on the side where they are not down at the end: "they are never down". */
export const otherwiseText = (
  downtimes: readonly SimMs[],
  they = downtimes.length === 1 ? 'it is' : 'they are',
): string => {
  const longest = downtimes.reduce((a, b) => Math.max(a, b), 0);
  if (longest === 0) return `${they} never down`;
  // "Back" would be wrong for a machine that never stopped.
  const state = downtimes.includes(0) ? 'available' : 'back';
  return `${they} ${state} after ${downtimes.length === 1 ? '' : 'at most '}${formatDuration(longest)} of downtime`;
};
