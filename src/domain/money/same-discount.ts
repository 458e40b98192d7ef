/** A quote is for the open datacenter. A changed one gets a quote with the same discount, so that it opens at its price. */
import type { Design } from './designs.ts';
import { priceOf } from './design-price.ts';
import type { Pricing } from './plan.ts';
import { PRICE_LISTS } from './price-lists.ts';

/** Not rounded, which would change the discount, and with it other prices by a dollar. */
export const quoteWithSameDiscount = (
  design: Design,
  { open, pricing: { money, basis } }: { open: Design; pricing: Pricing },
): number => {
  const [before, after] = [open, design].map((one) => {
    const { hardware, licenses } = priceOf(one, PRICE_LISTS[basis.priceYear], money);
    return hardware + licenses;
  });
  return before > 0 ? money.quote * (after / before) : money.quote;
};
