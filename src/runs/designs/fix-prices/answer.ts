/** What fixes cost: the difference between Cost now, and Cost of the datacenter that applying each one opens. */
import { changeValue } from '../../../domain/money/change-value.ts';
import { basisOf } from '../../../domain/money/figures.ts';
import { quoteWithSameDiscount } from '../../../domain/money/same-discount.ts';
import type { Prices, PriceQuestion } from '../../../domain/weak-points/prices.ts';
import { figuresIn, versionIn } from '../../../engine/business/money/figures.ts';
import { openDesign } from '../../../engine/business/money/open-design.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { pricesAtRest } from '../averages/plan.ts';
import { appliedWorld } from '../../weak-points/applied/answer.ts';
import { openSaved } from '../../weak-points/open.ts';

const withSameDiscount = (world: World, before: World): World => {
  if (!world.money?.quote) return world;
  const pricing = { money: figuresIn(before), basis: basisOf(before.money, versionIn(before)) };
  const quote = quoteWithSameDiscount(openDesign(world), { open: openDesign(before), pricing });
  return { ...world, money: { ...world.money, quote } };
};

export const pricesOf = ({ job, trials }: PriceQuestion): Prices => {
  const { history, world } = openSaved(job.saved);
  const before = pricesAtRest(world);
  return trials.map((trial) => {
    const made = appliedWorld(history, trial);
    const after = 'reason' in made ? null : pricesAtRest(withSameDiscount(made.world, world));
    // The two shares of a quote differ only by rounding.
    return before && after && changeValue(before, { ...after, quoteShare: before.quoteShare }, trial.changes);
  });
};

export const answer = (question: PriceQuestion) => Promise.resolve(pricesOf(question));
