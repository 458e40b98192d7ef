/** Asks for VMware's renewal quote. It changes only a line of each bill, so no trial is needed. */
import { isTie, renewalTurn } from '../../model/platforms.ts';
import type { Recommendation } from '../../model/recommend.ts';
import { type FigureFact, renewalFact } from '../../../inventory-facts/model/fact.ts';
import type { Condition, CostQuestion } from '../../model/questions/inquiry.ts';
import { effectOf } from '../../model/questions/text.ts';
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';

/** Null unless staying on VMware is priced. */
export const renewalIn = ({ all, excluded, currency }: Recommendation): FigureFact | null => {
  const renewal = [...all, ...excluded].find(({ design }) => design.renewal)?.design.renewal;
  if (!renewal) return null;
  return {
    ...renewalFact(Math.round(renewal.perYear), currency),
    origin: renewal.isQuoted ? 'answered' : 'assumed',
  };
};

const decidesIn = (result: Recommendation): boolean => {
  const [best, fact] = [result.recommended, renewalIn(result)];
  if (!best || !fact) return false;
  return (
    best.key === 'stay' || isTie(best, result) || (renewalTurn(best, result)?.at ?? 0) >= fact.plausible[0]
  );
};

/** `alike`: the results of other answers that give the same order. Staying may be closer in them. */
export const aboutRenewal = (
  now: Recommendation,
  alike: readonly Recommendation[],
): { question?: CostQuestion; condition?: Condition } => {
  const [best, fact] = [now.recommended, renewalIn(now)];
  if (!best || fact?.origin !== 'assumed') return {};
  const turn = renewalTurn(best, now);
  const limit = turn && amountText(turn.at, now.currency);
  if (![now, ...alike].some(decidesIn))
    return limit ? { condition: { fact, text: `VMware’s renewal costs more than ${limit} a year.` } } : {};
  const effect = turn && effectOf(turn.winner, now);
  const text = `${best.key === 'stay' ? 'Above' : 'Below'} ${limit}, ${effect?.text}.`;
  return { question: { fact, tipping: effect && { at: turn.at, effect, text }, hint: '' } };
};
