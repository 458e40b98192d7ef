/**
 * No export tells what an array is, or what its support costs. A guess would be the only reason to give most arrays up, so
 * the bills of an import leave it out.
 */
import { amountText } from '../../domain/money/amount-text.ts';
import { PRICE_LISTS } from '../../domain/money/price-lists.ts';
import { type Design, devicesOf } from '../../domain/money/designs.ts';
import type { Pricing } from '../../domain/money/plan.ts';
import { amountOf } from '../../domain/targets/bill-items.ts';
import type { Bill, BillLine } from '../../domain/targets/table.ts';
import { sumOf } from '../../format/numbers.ts';
import { assumes, type Baseline } from './baseline.ts';

/** The estimated new price of the owned arrays, if a design on the present hardware uses any. */
export const keptArrayPrice = (
  design: Design,
  { owned, imported, pricing: { money, basis } }: Baseline,
): number =>
  imported && !assumes(imported, 'hosts')
    ? Math.round(
        sumOf(devicesOf(owned).slice(0, devicesOf(design).length), (it) =>
          PRICE_LISTS[basis.priceYear].array(it, money),
        ),
      )
    : 0;

const supportOf = (price: number, { money }: Pricing): number => (price * money.supportPercent) / 100;

export const withoutSupportOf = (price: number, lines: readonly BillLine[], pricing: Pricing): BillLine[] =>
  lines.map((line) => {
    if (line.key !== 'support' || price === 0) return line;
    const [all] = line.items;
    const [amount, quantity] = [amountOf(all) - supportOf(price, pricing), all.quantity - price / 1_000];
    return {
      ...line,
      label: `${line.label}, array excluded`,
      perYear: Math.round(amount),
      items: [{ ...all, quantity, unitPrice: amount / quantity }],
    };
  });

export const supportedIn = (asNew: readonly BillLine[], arrayPrice: number): Bill['supported'] => {
  const priceOf = (key: BillLine['key']) => asNew.find((it) => it.key === key)?.now ?? 0;
  return { hosts: priceOf('hosts'), storage: priceOf('storage') - arrayPrice, network: priceOf('network') };
};

export const arrayText = (design: Design, baseline: Baseline): string | false => {
  const [price, { pricing }] = [keptArrayPrice(design, baseline), baseline];
  return (
    price > 0 &&
    `The files do not tell what our array’s support costs, so an owner’s price has none. For a new array, it is ${amountText(supportOf(price, pricing), pricing.money.currency)} a year.`
  );
};
