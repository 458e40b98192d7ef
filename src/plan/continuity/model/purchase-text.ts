/** A purchase in one heading and one sentence. */
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import type { Continuity, Purchase } from './table.ts';
import { downtimeText, FAILURE_PHRASES, spanText } from './text.ts';

/** `gain` completes the sentence that `effect` begins. */
export const gainOf = ({ before, after }: Purchase['changes'][number]): { effect: string; gain: string } => {
  const subject = `After ${FAILURE_PHRASES[after.failure]}, ${after.service}`;
  const [was, is] = [before, after].map((cell) => downtimeText(cell, 'about '));
  const isOfDowntime = (before.misses.downtime || before.downtimeMs === null) && was !== is;
  if (isOfDowntime && after.downtimeMs === 0) return { effect: subject, gain: 'keeps running' };
  if (isOfDowntime) return { effect: `${subject} is back in`, gain: `${is} instead of ${was}` };
  const [lostBefore, lostAfter] = [before, after].map(({ lostWorkMs }) =>
    lostWorkMs === null ? 'all' : spanText(lostWorkMs),
  );
  return { effect: `${subject} loses`, gain: `${lostAfter} of work instead of ${lostBefore}` };
};

export const purchaseText = (
  { title, price, perYear, changes }: Purchase,
  { currency }: Pick<Continuity, 'currency'>,
): { heading: string; effect: string; gain: string } => ({
  heading: `${perYear === null ? amountText(price, currency) : `${amountText(perYear, currency)} a year`}: ${title}`,
  ...gainOf(changes[0]),
});
