/** Sorts the rows of a sheet into records and others. Every row that is not empty ends up in one of the two lists. */
import { compact } from './fields.ts';
import { filledIn, type TableLayout } from './layout.ts';
import { writtenIn, type DecimalMark } from './numbers.ts';
import { shortenedCell, type Cell, type Sheet } from './sheet.ts';

export type SheetRow = { row: number; cells: Cell[] };
export type OtherRow = { row: number; is: 'title' | 'headings' | 'note' | 'totals'; text: string };

const TOTALS =
  /^((grand|sub)[ -]?)?(totals?|totale|totaal|sum|summe|somme|suma|gesamt(summe)?|averages?|avg|mean)( ?[:(].*| of .*| \D*servers?)?$/i;

/** What Excel's Subtotal command writes below each group. */
const SUBTOTALS = / (total|ergebnis)$/i;

/** Whether a row is the line of dashes below headings, as in Markdown. */
const isRule = (filled: readonly Cell[]): boolean =>
  filled.every((cell) => /^:?[-=]{3,}:?$/.test(String(cell)));

const isLabeledTotals = (filled: readonly Cell[]): boolean =>
  (TOTALS.test(String(filled[0])) || SUBTOTALS.test(String(filled[0]))) &&
  filled.slice(1).every((cell) => writtenIn(cell) !== null);

/** Whether a row is a note. A single word is not: it may name a record whose other cells are missing. */
const isNote = ([first, ...others]: readonly Cell[]): boolean =>
  typeof first === 'string' &&
  (/^(#|\/\/)/.test(first) || (others.length === 0 && /\s|^[-=_*]+$/.test(first)));

const MARKS: readonly DecimalMark[] = ['.', ','];

const isSumOf = (above: readonly SheetRow[], cell: Cell, column: number): boolean =>
  MARKS.some((mark) => {
    const total = writtenIn(cell)?.[mark] ?? NaN;
    if (!(total > 0)) return false;
    const parts = above.map(({ cells }) => writtenIn(cells[column] ?? '')?.[mark] ?? 0);
    return Math.abs(parts.reduce((sum, part) => sum + part) - total) < 0.051 && !parts.includes(total);
  });

/** Detects totals with an unknown label or none: most numbers in the last row are the sums of their columns. */
const endsWithTotals = (rows: readonly SheetRow[]): boolean => {
  // Among only a few rows, a named row can equal the sum of the others by chance.
  if (rows.length < (rows.at(-1)?.cells[0] === '' ? 3 : 5)) return false;
  const [above, { cells }] = [rows.slice(0, -1), rows.at(-1)!];
  const numbers = [...cells.keys()].filter((column) => writtenIn(cells[column]));
  if (filledIn(cells).length > numbers.length + 1) return false;
  const sums = numbers.filter((column) => isSumOf(above, cells[column], column));
  return sums.length >= 2 && sums.length > numbers.length / 2;
};

const other = ({ row, cells }: SheetRow, is: OtherRow['is']): OtherRow => ({
  row,
  is,
  text: shortenedCell(filledIn(cells).join(', '), 60),
});

/** A row is always a record if it has a value in one of the `marks` columns, and at least `fewest` values. */
export const sortRows = (
  { rows }: Sheet,
  { headingRow, headings }: TableLayout,
  marks: readonly number[],
  fewest: number,
) => {
  const repeated = filledIn(headings).map(compact);
  const isMarked = (row: number) =>
    marks.some((column) => {
      const cell = String(rows[row - 1][column] ?? '');
      return cell !== '' && !TOTALS.test(cell);
    });
  const kindOf = (row: number, filled: Cell[]): OtherRow['is'] | null => {
    if (row < headingRow) return 'title';
    if (filled.length === repeated.length && filled.every((cell, i) => compact(cell) === repeated[i]))
      return 'headings';
    if (isRule(filled)) return 'note';
    if (filled.length >= fewest && isMarked(row)) return null;
    return isLabeledTotals(filled) ? 'totals' : isNote(filled) ? 'note' : null;
  };
  const [data, others]: [SheetRow[], OtherRow[]] = [[], []];
  for (const [i, cells] of rows.entries()) {
    const [row, filled] = [i + 1, filledIn(cells)];
    if (filled.length === 0 || row === headingRow) continue;
    const is = kindOf(row, filled);
    if (is === null) data.push({ row, cells });
    else others.push(other({ row, cells }, is));
  }
  if (endsWithTotals(data) && !isMarked(data.at(-1)!.row)) others.push(other(data.pop()!, 'totals'));
  return { data, others: others.sort((a, b) => a.row - b.row) };
};
