/** Prices the fixes of All failures: the bill of the fixed setup, less that of today's. */
import type { PriceRequest, Prices } from '../model/prices.ts';
import { openForAnalysis } from './open.ts';
import { Variants } from './variants.ts';
import { Biller } from '../../bill/worker/biller.ts';
import { notPricedIn } from '../../../simulation/domain/business-figures/not-priced.ts';

export const pricesOf = ({ job, trials, alreadyOwned }: PriceRequest): Prices => {
  const opened = openForAnalysis(job.saved);
  if (Object.keys(opened.world.vms).length === 0) return trials.map(() => null);
  const variants = new Variants(opened);
  const biller = new Biller({ ...variants.setup, ...(alreadyOwned !== undefined && { alreadyOwned }) });
  const { total, years } = biller.billOf(biller.today);
  const { currency } = biller.baseline.pricing.money;
  return trials.map((fixCandidate) => {
    const fixed = variants.fileWith(fixCandidate);
    if ('reason' in fixed) return null;
    return {
      currency,
      years,
      price: biller.billOf(fixed).total - total,
      caveats: notPricedIn(fixCandidate.changes),
    };
  });
};
