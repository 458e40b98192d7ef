/** The price of keeping the candidates, of buying them again, and of the hosts that replace them; and its sentence. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import type { FigureName, PriceYear } from '../../../simulation/domain/business-figures/money.ts';
import type { ConsolidationPlan } from './assessment.ts';

export const PRICE_ROWS = {
  hardware: 'Hardware',
  licenses: 'Licenses',
  setup: 'Setup and migration',
  support: 'Support',
  administration: 'Administration',
  room: 'Power and racks',
  total: 'Total',
} as const;

/** For the whole term. */
export type PriceAmounts = Record<keyof typeof PRICE_ROWS, number>;

export type ConsolidationPrice = {
  currency: string;
  years: number;
  priceYear: PriceYear;
  /** What each physical server is assumed to take. */
  server: { watts: number; rackUnits: number };
  ways: Record<'keep' | 'renew' | 'hosts', PriceAmounts>;
  /** The hardware and licenses to buy with the hosts. */
  purchases: string[];
  /** The figures on which an amount depends, each with its source. */
  figures: { name: FigureName; value: number; origin: string }[];
};

export const assessedPriceText = (
  { ways, years, currency }: ConsolidationPrice,
  plan: ConsolidationPlan,
): string => {
  const beside = ({ total }: PriceAmounts) => {
    const more = ways.hosts.total - total;
    return more === 0
      ? 'as much as'
      : `${amountText(Math.abs(more), currency)} ${more > 0 ? 'more' : 'less'} than`;
  };
  const [old, fresh] =
    plan.candidates > 1 ? [formatQuantity(plan.candidates, 'server'), 'new ones'] : ['server', 'a new one'];
  return `In ${formatQuantity(years, 'year')}, the hosts cost ${amountText(ways.hosts.total, currency)}. That is ${beside(ways.keep)} keeping the ${old}, and ${beside(ways.renew)} buying ${fresh}.`;
};
