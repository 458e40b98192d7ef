/** What the signer must know before hardware that still works is replaced: why, what gets worse, and when it pays. */
import { formatQuantity } from '../../format/format.ts';
import { sentences } from '../diagnosis/wording.ts';
import { amountText } from '../money/amount-text.ts';
import { termText } from '../money/plan-text.ts';
import { MINUTE } from '../units.ts';
import { asOpening } from '../weak-points/page/words.ts';
import { phraseOf } from './alternatives.ts';
import { downtimeText, FAILURE_PHRASES, timeText } from './cell-text.ts';
import type { Column, Recommendation } from './recommend.ts';
import { FAILURES, type Outcome } from './table.ts';

export const isReplacement = ({ design, bill }: Column): boolean =>
  design.source.kind === 'new' && Boolean(bill.perYearToday);

/** Follows "… meets our targets." Empty if keeping the hardware is cheaper, which makes it the rival. */
export const keepingText = (chosen: Column, result: Recommendation): string => {
  const kept = result.fixed ?? result.yours;
  const more = kept.bill.total - chosen.bill.total;
  if (!isReplacement(chosen) || more < 0) return '';
  const standing =
    kept.missed.length === 0 ? 'meets them too, but' : `misses ${kept.missed.length} of them, and`;
  return `${asOpening(phraseOf(kept, result))} ${standing} costs ${amountText(more, result.currency)} more over ${termText(result)}.`;
};

/** Restarts differ by a few minutes with the placement of the machines alone. */
const NOTICEABLE = 5 * MINUTE;

const setbackText = (after: Outcome, before: Outcome): string | [] => {
  if (after.downtimeMs === null || before.downtimeMs === null) return [];
  const parts = [
    after.downtimeMs > before.downtimeMs + Math.max(NOTICEABLE, before.downtimeMs / 10) &&
      `${downtimeText(after, '')} down (now ${downtimeText(before, '').toLowerCase()})`,
    after.lostWorkMs > 1.1 * before.lostWorkMs &&
      `${timeText(after.lostWorkMs)} of work lost (now ${before.lostWorkMs > 0 ? timeText(before.lostWorkMs) : 'none'})`,
  ].filter(Boolean);
  return parts.length > 0 ? `${FAILURE_PHRASES[after.kind]} means ${parts.join(' and ')}` : [];
};

/** The failures that the open datacenter bears better than its replacement. */
export const setbacksOf = (chosen: Column, { yours }: Recommendation): string[] =>
  isReplacement(chosen)
    ? FAILURES.flatMap((kind) => setbackText(chosen.design.outcomes[kind]!, yours.design.outcomes[kind]!))
    : [];

/** Null unless lower running costs repay the purchase within the term. */
export const paybackMonths = ({ bill }: Column, { years }: Recommendation): number | null => {
  const saved = (bill.perYearToday ?? 0) - bill.perYear;
  return bill.now > 0 && saved * years >= bill.now ? Math.ceil((12 * bill.now) / saved) : null;
};

/** Where the yearly difference comes from, and what the comparison leaves out. */
export const replacingText = (chosen: Column, { yours, currency }: Recommendation): string => {
  const change = (key: 'support' | 'running') =>
    [yours, chosen]
      .map(({ bill }) => amountText(bill.lines.find((line) => line.key === key)?.perYear ?? 0, currency))
      .join(' to ');
  return sentences(
    `With ${formatQuantity(chosen.design.hosts, 'new host')} in place of our ${yours.design.hosts}, yearly support goes from ${change('support')}, and administration, power and rooms from ${change('running')}.`,
    'We count no resale and no reuse of licenses.',
  );
};
