/** Lists a bill for the CSV export. Numbers have no separators, which a spreadsheet in another locale would misread. */
import { type Bill, LINE_LABELS, NOT_COUNTED } from '../model/bill.ts';
import type { GridList } from '../../../console/ui/grid/grid-types.ts';
import { plainCurrency, isLeftOut } from '../../../simulation/domain/business-figures/amount-text.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { billRowsOf } from '../model/entries.ts';

type Row = { id: string; cells: (string | number)[] };

export const billListOf = (title: string, bill: Bill, currency: string): GridList<Row> => {
  const unit = ` (${plainCurrency(currency)})`;
  const heads = [
    'Kind',
    'Item',
    'Quantity',
    `Unit price${unit}`,
    'Price is',
    `Now${unit}`,
    `Each year${unit}`,
    `In ${formatQuantity(bill.years, 'year')}${unit}`,
  ];
  const amounts = ({ now, perYear }: Pick<Bill, 'now' | 'perYear'>) =>
    isLeftOut(currency) ? ['', '', ''] : [now, perYear, now + bill.years * perYear];
  const rows = [
    ...billRowsOf(bill).map((row) => [
      LINE_LABELS[row.key],
      row.label,
      row.quantity,
      isLeftOut(currency) ? '' : row.unitPrice,
      row.isOwn || row.estimate !== undefined ? 'Entered' : 'Estimated',
      ...amounts(row),
    ]),
    ['Total', NOT_COUNTED, '', '', '', ...amounts(bill)],
  ];
  return {
    label: title,
    rows: rows.map((cells, i) => ({ id: String(i), cells })),
    columns: heads.map((head, i) => ({
      id: head,
      title: head,
      value: ({ cells }) => cells[i],
      text: ({ cells }) => String(cells[i]),
    })),
    getRowId: ({ id }) => id,
  };
};
