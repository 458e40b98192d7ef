/** The bills of some designs side by side, with a row for each thing that one of them pays for. */
import { formatCount } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { amountText, inCurrency } from '../money/amount-text.ts';
import { amountOf, byKind } from './bill-items.ts';
import type { Column } from './recommend.ts';

/** Writes a number with the separators of thousands, and keeps its decimals. */
const grouped = (digits: string): string => digits.replace(/\d+/, (whole) => formatCount(Number(whole)));

/** The cells are the unit price, and then the quantity and the amount for each column. The last row is the total. */
export const itemRows = (columns: readonly Column[], when: 'now' | 'perYear', currency: string) => {
  const all = columns.flatMap((column) =>
    column.bill.lines.flatMap((line) => (line[when] > 0 ? line.items.map((it) => ({ ...it, column })) : [])),
  );
  const rows = byKind(all).map((alike) => {
    const price = Number(alike[0].unitPrice.toFixed(2));
    const cells = columns.flatMap((column) => {
      const own = alike.filter((it) => it.column === column);
      return own.length === 0
        ? ['', '']
        : [
            grouped(String(Number(sumOf(own, (it) => it.quantity).toFixed(3)))),
            amountText(sumOf(own, amountOf), currency),
          ];
    });
    return {
      label: alike[0].label,
      cells: [inCurrency(grouped(price.toFixed(price % 1 ? 2 : 0)), currency), ...cells],
      isSum: false,
    };
  });
  const totals = columns.flatMap(({ bill }) => ['', amountText(bill[when], currency)]);
  return rows.length === 0 ? [] : [...rows, { label: 'Total', cells: ['', ...totals], isSum: true }];
};
