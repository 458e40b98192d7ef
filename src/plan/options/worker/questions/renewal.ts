/** Asks for VMware's renewal quote. It changes only a line of each bill, so no trial is needed. */
import { type OptionComparison, bestIn, renewalTurnOf } from '../../model/comparison.ts';
import { type FigureFact, renewalFact } from '../../../inventory-facts/model/fact.ts';
import type { CostQuestion, Condition } from '../../model/questions/inquiry.ts';
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { effectOf } from '../../model/questions/text.ts';

/** Null unless staying on VMware is priced. */
export const renewalIn = ({ renewal, currency }: OptionComparison): FigureFact | null =>
  renewal && {
    ...renewalFact(Math.round(renewal.perYear), currency),
    origin: renewal.isQuoted ? 'answered' : 'assumed',
  };

/** It is part of the order if that stays, and can reverse a move if the turn is a plausible price. */
const decidesIn = (result: OptionComparison): boolean => {
  const [best, fact] = [bestIn(result), renewalIn(result)];
  return (
    best !== null &&
    fact !== null &&
    (best.isOnVmware || (renewalTurnOf(best, result)?.at ?? 0) >= fact.plausible[0])
  );
};

/** `alike`: the results of other answers that give the same order. Staying may be closer in them. */
export const aboutRenewal = (
  now: OptionComparison,
  alike: readonly OptionComparison[],
): { question?: CostQuestion; condition?: Condition } => {
  const [best, fact] = [bestIn(now), renewalIn(now)];
  if (!best || fact?.origin !== 'assumed') return {};
  const turn = renewalTurnOf(best, now);
  const limit = turn && amountText(turn.at, now.currency);
  if (![now, ...alike].some(decidesIn))
    return limit ? { condition: { fact, text: `VMware’s renewal costs more than ${limit} a year.` } } : {};
  const effect = turn && effectOf(turn.winner, now);
  const text = `${best.isOnVmware ? 'Above' : 'Below'} ${limit}, ${effect?.text}.`;
  return { question: { fact, tipping: effect && { at: turn.at, effect, text }, hint: '' } };
};
