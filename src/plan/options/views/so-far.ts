/** The two lines at the top of Cost while questions are open, or are still being searched for. */
import type { DesignColumn, Recommendation } from '../model/recommend.ts';
import {
  acceptedText,
  costVerdictOf,
  priceSoFarText,
  withRetainedText,
  type CostVerdict,
} from '../model/text.ts';
import { formatQuantity } from '../../../lib/format/format.ts';

const subjectOf = ({ key, name }: DesignColumn): string => {
  if (key === 'stay') return 'staying on VMware';
  return key === 'sameHosts' || key === 'newHosts' ? 'moving to Hyper-V' : `“${name}”`;
};

export const verdictSoFar = (decision: Recommendation): CostVerdict => {
  const { recommended: best, inquiry, excluded } = decision;
  if (!best || !decision.yours.design.clusters || inquiry?.questions.length === 0)
    return costVerdictOf(decision);
  const isUndercut = excluded.some(({ missed, bill }) => missed.length === 0 && bill.total < best.bill.total);
  const claim = `So far, ${subjectOf(best)} costs least${isUndercut ? withRetainedText(decision, 'your') : ''}`;
  if (!inquiry)
    return { headline: `${claim}.`, detail: 'Trying other answers to what your files leave open…' };
  return {
    headline: claim + priceSoFarText(best, decision),
    detail: `Answer ${formatQuantity(inquiry.questions.length, 'question')} to settle the choice and the price.${acceptedText(best)}`,
  };
};
