/**
 * Finds the fix that the Risks page offers for a missed target. It is a design that the Cost page has played, so both
 * have the same figures.
 */
import { judgeOutcome, type JudgedOutcome } from '../../../cost/model/judge.ts';
import type { Recommendation } from '../../../cost/model/recommend.ts';
import { isSmaller, targetRowOf, type FailureKind } from '../../../cost/model/table.ts';
import type { FixCandidate } from '../../../../simulation/domain/replay/applied-change.ts';

/** `price` is for the term. `gained`: how many more targets are met. `after`: the failure with the fix. */
export type FixOffer = { trial: FixCandidate; price: number; gained: number; after: JudgedOutcome };

/**
 * Returns the cheapest fix that meets a failure's target. One target can cover two kinds of failure, so a fix for only
 * this kind is the second choice. The fix must not miss any target that is met now.
 */
export const offerFor = (
  kind: FailureKind,
  { all, excluded, yours, targets, isComplete }: Recommendation,
): FixOffer | null => {
  if (!isComplete) return null;
  const offers = [...all, ...excluded].flatMap(
    ({ design: { source, outcomes, staysOnVmware }, bill, missed }) => {
      if (
        source.kind !== 'fixed' ||
        isSmaller(source) ||
        staysOnVmware ||
        missed.some((row) => !yours.missed.includes(row))
      )
        return [];
      const after = judgeOutcome(outcomes[kind]!, targets);
      const [price, gained] = [bill.total - yours.bill.total, yours.missed.length - missed.length];
      const offer = { trial: source.trial, price, gained, after };
      return after.status === 'met' ? { offer, isPartial: missed.includes(targetRowOf(kind)) } : [];
    },
  );
  offers.sort((a, b) => Number(a.isPartial) - Number(b.isPartial) || a.offer.price - b.offer.price);
  return offers.at(0)?.offer ?? null;
};

export const pricePerTarget = (offer: FixOffer | null): number =>
  offer?.gained ? offer.price / offer.gained : Number.MAX_SAFE_INTEGER;
