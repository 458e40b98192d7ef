/**
 * Finds the unread columns of a table that could change what its rows mean: a number can be a quantity or a further disk,
 * and a word can say that a server is gone. No vocabulary knows all their headings, so the review shows them.
 */
import { formatCount } from '../../../../lib/format/format.ts';
import { compact } from '../../../../lib/tables/fields.ts';
import { writtenIn } from '../../../../lib/tables/numbers.ts';
import { shortenedCell } from '../../../../lib/tables/sheet.ts';
import { unreadIn } from './columns.ts';
import type { PlannedTable } from './plan-tables.ts';

/** `values`: the first numbers, or each word with its number of rows. */
export type SpareColumn = { column: number; holds: 'numbers' | 'words'; values: string[] };

/** A column with more different words than this holds names or notes. */
const MAX_WORDS = 6;
const SHOWN_NUMBERS = 3;
/** A program writes dozens of columns of its own, so its table is searched only for these, which people add. */
const ADDED_BY_HAND =
  /(disk|vhdx?|drive|storage).*(size|bytes|[mgt]i?b)|quantity|qty|lifecycle|(asset|install)stat|ownership/;

export const spareColumnsIn = ({ table, reading }: PlannedTable): SpareColumn[] => {
  if (!reading?.form.lists) return [];
  const { isList, sheet } = reading.form;
  const { columns, titles, headingRow } = reading.read.reading;
  const known = new Set(sheet && unreadIn(sheet).map(compact));
  const isTelling = (column: number) => {
    const heading = compact(table.rows[headingRow - 1]?.[column] ?? '');
    return isList === true || (!known.has(heading) && ADDED_BY_HAND.test(heading));
  };
  const rows = reading.read.records.map(({ row }) => table.rows[row - 1]);
  const read = Object.values(columns).filter((column) => column !== null);
  // A column that repeats one that is read adds nothing.
  const unread = [...titles.keys()].filter(
    (i) => isTelling(i) && !read.some((column) => rows.every((row) => row[i] === row[column])),
  );
  return unread.flatMap((column): SpareColumn[] => {
    const cells = rows.flatMap((row) => String(row[column] ?? '').trim() || []);
    const byValue = Map.groupBy(cells, (cell) => shortenedCell(cell, 30));
    const values = [...byValue.keys()];
    if (cells.filter((cell) => writtenIn(cell) !== null).length > cells.length / 2)
      return [{ column, holds: 'numbers', values: values.slice(0, SHOWN_NUMBERS) }];
    if (values.length === 0 || values.length > MAX_WORDS) return [];
    const counted = Array.from(byValue, ([word, { length }]) => `${word} (${formatCount(length)})`);
    return [{ column, holds: 'words', values: counted }];
  });
};
