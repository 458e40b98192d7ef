/** Decides whether two figures of a comparison really differ. Two runs of the same design vary by a few seconds. */
import { SECOND, type SimMs } from '../units.ts';
import type { ComparedBar, Pair } from './comparison.ts';

export const NOISE = { ms: 10 * SECOND, cost: 5, share: 0.05 };

export const isRealGap = (a: number, b: number, min: number): boolean =>
  Math.abs(a - b) >= Math.max(min, NOISE.share * Math.max(a, b));

/**
 * Returns how much shorter the right bar is, or 0 without a real difference. It is the difference of the whole seconds
 * that are shown.
 */
export const savedMsOf = ({ left, right }: Pair<{ bar: ComparedBar }>): SimMs => {
  if (left.bar.isOpen || right.bar.isOpen || !isRealGap(left.bar.ms, right.bar.ms, NOISE.ms)) return 0;
  return (Math.round(left.bar.ms / SECOND) - Math.round(right.bar.ms / SECOND)) * SECOND;
};
