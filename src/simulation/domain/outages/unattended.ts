/** What happens if nobody acts: the alternative to every way back. */
import { machinesText, timeLeftText, verbsFor, type TextContext } from '../diagnosis/wording.ts';
import type { VmId } from '../ids.ts';
import type { SimMs } from '../units.ts';
import type { WayBack } from './way-back.ts';

export type Unattended = {
  /** The end of the incident in progress; null if there is none, or if it does not end. */
  waitEndsAt: SimMs | null;
  /** Whether people still wait at the end. Slow work does not count, because it can end with the working day. */
  keepsWaiting: boolean;
  /** The virtual machines that stay unavailable, or become so, except those that were stopped on purpose. */
  down: VmId[];
  /** The ids of the present faults and warnings that end. */
  ended: string[];
};

/** Both courses from one instant. `unattended` is null if nothing is down or slow, or too much for a trial. */
export type WaysAhead = WayBack & { unattended: Unattended | null };

/** Names its own subjects, so that it is true below any problem. Empty if there is nothing to tell. */
export const unattendedText = (
  { waitEndsAt, keepsWaiting, down }: Unattended,
  { now, nameOf }: Pick<TextContext, 'now' | 'nameOf'>,
): string => {
  const clauses = [
    waitEndsAt !== null && waitEndsAt > now && `the wait ends in about ${timeLeftText(waitEndsAt - now)}`,
    down.length > 0
      ? `${machinesText(down, { nameOf })} ${verbsFor(down.length, {}).stays} unavailable`
      : keepsWaiting && 'people keep waiting',
  ].filter(Boolean);
  return clauses.length > 0 ? `Without action, ${clauses.join(', but ')}.` : '';
};
