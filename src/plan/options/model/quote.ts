/**
 * A vendor quotes one order, and all designs get its discount. The figure `quote` stores that discount as the price of
 * the whole open datacenter, so that other targets, and with them another order, cannot change it.
 */
import { formatPercent } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { amountOf } from './bill-items.ts';
import { bestOf, type DesignColumn, type Recommendation } from './recommend.ts';
import type { BillLine } from './table.ts';

const SOLD = new Set<BillLine['key']>(['hosts', 'storage', 'network', 'licenses', 'upgrade']);

/** The price of the hardware and licenses to buy, without labor. */
export const purchaseTotalOf = (lines: readonly BillLine[]): number =>
  sumOf(lines, ({ key, now, items }) =>
    SOLD.has(key) ? now - Math.round(sumOf(items, (it) => (it.isWork ? amountOf(it) : 0))) : 0,
  );

/** Scales the purchases by `share`. Rounds the running sum instead of each line, so that they add up to the quote. */
export const atShare = (lines: readonly BillLine[], share: number): BillLine[] => {
  const upTo = (end: number) => Math.round(share * purchaseTotalOf(lines.slice(0, end)));
  return lines.map((line, i) =>
    share === 1 || !SOLD.has(line.key)
      ? line
      : {
          ...line,
          now: line.now - purchaseTotalOf([line]) + upTo(i + 1) - upTo(i),
          items: line.items.map((it) => (it.isWork ? it : { ...it, unitPrice: share * it.unitPrice })),
        },
  );
};

/** Finds the best column that buys anything. Its quote times `factor` is the figure `quote`. */
export const quotableOrderIn = ({
  columns,
  recommended,
  targets,
  yours,
  listPrice,
  currency,
}: Recommendation) => {
  const buying = columns.filter(({ bill }) => bill.listed);
  const column = buying.find((it) => it === (targets ? recommended : yours)) ?? bestOf(buying);
  return (
    column && {
      factor: listPrice / column.bill.listed!,
      hint: `For the purchases of “${column.name}”, which we estimate at ${amountText(column.bill.listed!, currency)}`,
    }
  );
};

/** Completes a sentence that begins with "Prices". */
export const quotedText = (
  quote: number,
  column: DesignColumn | null,
  { listPrice, currency }: Recommendation,
): string => {
  const { listed, lines = [] } = column?.bill ?? {};
  const orderClause = listed
    ? `: ${amountText(purchaseTotalOf(lines), currency)} instead of ${amountText(listed, currency)} for this order`
    : '';
  return `of new hardware and licenses follow our quote, at ${formatPercent(quote / listPrice)} of the estimates${orderClause}.`;
};
