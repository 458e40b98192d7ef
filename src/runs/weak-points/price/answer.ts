/** What fixes cost: the difference between Cost now, and Cost of the datacenter that applying each one opens. */
import { changeValue } from '../../../domain/money/change-value.ts';
import type { Prices, PriceQuestion } from '../../../domain/weak-points/prices.ts';
import { pricesAtRest } from '../../cost/plan.ts';
import { appliedWorld } from '../applied/answer.ts';
import { openSaved } from '../open.ts';

export const pricesOf = ({ job, trials }: PriceQuestion): Prices => {
  const { history, world } = openSaved(job.saved);
  const before = pricesAtRest(world);
  return trials.map((trial) => {
    const made = appliedWorld(history, trial);
    const after = 'reason' in made ? null : pricesAtRest(made.world);
    return before && after && changeValue(before, after, trial.changes);
  });
};

export const answer = (question: PriceQuestion) => Promise.resolve(pricesOf(question));
