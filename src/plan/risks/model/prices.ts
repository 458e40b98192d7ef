/** The prices of the fixes of an analysis, and their texts. The amounts are those of the one bill. */
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { termText } from '../../../simulation/domain/business-figures/plan-text.ts';
import type { Analysis, RisksJob } from './analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { fixFor, otherWeaknesses } from './risk-text.ts';

/** `alreadyOwned` can change without outdating the analysis, so it is not part of the job. */
export type PriceRequest = { job: RisksJob; trials: FixCandidate[]; alreadyOwned?: boolean };

/**
 * `price`: over the term; it can be negative. `caveats`: what the price leaves out. Without any, a price of 0 means
 * that the fix is free.
 */
export type FixValue = { currency: string; years: number; price: number; caveats: string[] };

/** Parallel to the `trials` of the request; null for a candidate that cannot be priced. */
export type Prices = (FixValue | null)[];

export type RequestPrices = (question: PriceRequest) => Promise<Prices>;

/** Returns all fix candidates that the page offers, as far as they are known. */
export const fixCandidatesIn = (analysis: Analysis): FixCandidate[] => [
  ...analysis.weakPoints.flatMap(({ remedy }) => remedy?.found ?? []),
  ...(analysis.isComplete ? otherWeaknesses(analysis).map(fixFor) : []),
];

const costText = (value: FixValue): string => {
  const { price, currency, caveats } = value;
  if (Math.round(price) === 0) return caveats.length > 0 ? 'Not priced.' : 'Nothing to buy.';
  return `Costs ${amountText(Math.abs(price), currency)}${price < 0 ? ' less' : ''} over ${termText(value)}.`;
};

export const priceLabels = (value: FixValue | null): { cost: string; rest: string } =>
  value
    ? { cost: costText(value), rest: sentences(...value.caveats) }
    : { cost: 'No price was calculated.', rest: '' };
