/** A host or an array that delivers only a part of its speed (F-70, F-71). */
import { formatPercent } from '../../../lib/format/format.ts';

export const FULL_SPEED = 100;

/** Returns the share of full speed, from just above 0 to 1. */
export const speedOf = ({ speedPercent }: { readonly speedPercent?: number | undefined }): number =>
  (speedPercent ?? FULL_SPEED) / FULL_SPEED;

export const speedText = (percent: number): string =>
  `only ${formatPercent(percent / FULL_SPEED)} of its speed`;
