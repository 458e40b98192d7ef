/** Divides a sheet that has several tables below each other, so that no row is read by the headings of another table. */
import { compact } from '../../tables/fields.ts';
import { filledIn } from '../../tables/layout.ts';
import { writtenIn } from '../../tables/numbers.ts';
import type { Cell } from '../../tables/sheet.ts';
import { isMemoryHeading, isNameHeading } from './list-fields.ts';
import { checkTableCount, type Table } from './table.ts';

/** "Server" and "Host" are also values, so they count only beside a heading for memory. */
const areHeadings = (cells: readonly Cell[]): boolean =>
  (cells.some(isMemoryHeading) && cells.some(isNameHeading)) ||
  (filledIn(cells).length > 1 && cells.some((cell) => compact(cell) === 'name'));

/** A table begins where other headings follow rows with numbers, or at the titles above these headings. */
const startsIn = (rows: readonly Cell[][]): number[] => {
  const starts = [0];
  let [headings, hasNumbers] = ['', false];
  for (const [i, cells] of rows.entries()) {
    if (cells.some((cell) => writtenIn(cell))) hasNumbers = headings !== '';
    else if (areHeadings(cells)) {
      const own = filledIn(cells).map(compact).join();
      if (own === headings) continue;
      if (hasNumbers) starts.push(rows.slice(0, i).findLastIndex((row) => filledIn(row).length > 1) + 1);
      checkTableCount(starts);
      [headings, hasNumbers] = [own, false];
    }
  }
  return starts;
};

export const unstacked = (table: Table): Table[] => {
  // JSON and the output of a console have been divided by their own marks.
  if (table.rowName) return [table];
  return startsIn(table.rows).map((start, i, starts) => ({
    ...table,
    name: table.name && i > 0 ? `${table.name}, table ${i + 1}` : table.name,
    // Empty rows in front keep the numbers of the rows as a spreadsheet shows them.
    rows: table.rows.slice(0, starts[i + 1]).fill([], 0, start),
  }));
};
