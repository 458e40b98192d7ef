/** The collapsible section Prices: what each design costs up front and per year. */
import { useAnswer } from '../../../console/api-hooks/use-current.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import type { Recommendation } from '../model/recommend.ts';
import { BILL_LINE_LABELS } from '../model/bill-items.ts';
import type { Bill } from '../model/table.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { priceLabel } from './design-table/design-parts.tsx';
import { FigureTable, type FigureRow } from './figure-table.tsx';

export function Bills({ decision }: { decision: Recommendation }) {
  const { columns, currency } = decision;
  const year = useAnswer('enteredMoney').data?.basis.priceYear;
  const row = (label: string, amountOf: (bill: Bill) => number, isSum = true): FigureRow => ({
    label,
    isSum,
    cells: columns.map(({ bill }) => amountText(amountOf(bill), currency)),
  });
  const parts = (when: 'now' | 'perYear') =>
    Object.entries(BILL_LINE_LABELS).flatMap(([key, label]) => {
      const amountOf = ({ lines }: Bill) => sumOf(lines, (line) => (line.key === key ? line[when] : 0));
      return columns.some(({ bill }) => amountOf(bill) !== 0)
        ? row(when === 'now' ? label : `${label}, a year`, amountOf, false)
        : [];
    });
  const clusters = columns[0].bill.byCluster?.clusters ?? [];
  const byCluster = [
    ...clusters.map(({ name }, i) =>
      row(`Of that, ${name}`, (bill) => bill.byCluster!.clusters[i].total, false),
    ),
    ...(clusters.length > 0 ? [row('Of that, shared', (bill) => bill.byCluster!.shared, false)] : []),
  ];
  const rows = [
    ...parts('now'),
    row('Due now', ({ now }) => now),
    ...parts('perYear'),
    row('Each year', ({ perYear }) => perYear),
    row(priceLabel(decision), ({ total }) => total),
    ...byCluster,
  ];
  return (
    <FigureTable
      title={year ? `Prices of ${year}` : 'Prices'}
      heads={columns.map(({ name }) => name)}
      rows={rows}
    />
  );
}
