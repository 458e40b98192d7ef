/** A purchase in one heading and one sentence. */
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import type { Continuity, Purchase } from './table.ts';
import { downtimeText, FAILURE_PHRASES } from './text.ts';
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';

/** Returns the share of a missed time that a purchase saves. */
const savedShare = (isMissed: boolean, before: SimMs | null, after: SimMs | null): number =>
  isMissed && after !== null ? 1 - after / (before ?? Infinity) : 0;

/** Whether a change saves more of the downtime than of the lost work. */
export const gainsDowntime = ({ before, after }: Purchase['changes'][number]): boolean => {
  const ofDowntime = savedShare(
    before.misses.downtime || before.downtimeMs === null,
    before.downtimeMs,
    after.downtimeMs,
  );
  const ofLostWork = savedShare(
    before.misses.lostWork || before.lostWorkMs === null,
    before.lostWorkMs,
    after.lostWorkMs,
  );
  return downtimeText(before) !== downtimeText(after) && ofDowntime > 0 && ofDowntime >= ofLostWork;
};

/**
 * `gain` completes the sentence that `effect` begins. It tells of downtime or of lost work, whichever gains more. A newer
 * copy can be slower to restore, which it then says too.
 */
export const gainOf = ({ before, after }: Purchase['changes'][number]): { effect: string; gain: string } => {
  const subject = `After ${FAILURE_PHRASES[after.failure]}, ${after.service}`;
  const [was, is] = [before, after].map((cell) => downtimeText(cell, 'about '));
  const isOfDowntime = gainsDowntime({ before, after });
  if (isOfDowntime && after.downtimeMs === 0) return { effect: subject, gain: 'keeps running' };
  if (isOfDowntime) return { effect: `${subject} is back in`, gain: `${is} instead of ${was}` };
  const [lostBefore, lostAfter] = [before, after].map(({ lostWorkMs }) =>
    lostWorkMs === null ? 'all' : spanText(lostWorkMs),
  );
  const laterMs = (after.downtimeMs ?? 0) - (before.downtimeMs ?? Infinity);
  const setback = laterMs > 0 && was !== is ? `, but is back ${spanText(laterMs)} later` : '';
  return { effect: `${subject} loses`, gain: `${lostAfter} of work instead of ${lostBefore}${setback}` };
};

export const purchaseText = (
  { title, price, perYear, changes }: Purchase,
  { currency }: Pick<Continuity, 'currency'>,
): { heading: string; effect: string; gain: string } => ({
  heading: `${perYear === null ? amountText(price, currency) : `${amountText(perYear, currency)} a year`}: ${title}`,
  ...gainOf(changes[0]),
});
