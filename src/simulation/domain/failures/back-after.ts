/** When a machine or service is back for good after a failure (R-2112). */
import { sumOf } from '../../../lib/format/numbers.ts';
import { MINUTE, type SimMs } from '../units.ts';

/** A stop that begins this long after the failure, and is this short, is a move back and no part of the recovery. */
const [LATER_MS, BRIEF_MS] = [10 * MINUTE, 5 * MINUTE];

type Stop = { from: SimMs; to: SimMs };

/**
 * `stops` are in order, with breaks between them. A later, brief stop adds only its own length, so that a move after the
 * repair does not make hours of a restart. `last` is the stop that ends the recovery.
 */
export const backAfter = <T extends Stop>(
  stops: readonly T[],
  failsAt: SimMs,
): { ms: SimMs; last: T | undefined } => {
  const at = stops.findLastIndex(({ from, to }) => from - failsAt <= LATER_MS || to - from > BRIEF_MS);
  const last = at < 0 ? undefined : stops[at];
  return {
    ms: (last ? last.to - failsAt : 0) + sumOf(stops.slice(at + 1), ({ from, to }) => to - from),
    last,
  };
};
