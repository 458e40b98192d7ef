/** Guesses where a table is: its sheet, its row of headings, and the column of each field. */
import { compact, headingPatterns, type TableChoices, type TableFields } from './fields.ts';
import { writtenIn } from './numbers.ts';
import type { Book, Cell, Sheet } from './sheet.ts';

export type TableLayout = {
  sheet: number;
  /** Counted from 1; 0 if there are no headings. */
  headingRow: number;
  headings: Cell[];
  /** The column index of each field. */
  columns: Record<string, number | null>;
};

/** The number of non-empty rows that are searched for the headings. */
export const SEARCHED_ROWS = 50;

type Patterns = { key: string; patterns: RegExp[]; last: boolean }[];

const patternsOf = (fields: TableFields): Patterns =>
  Object.entries(fields).map(([key, field]) => ({
    key,
    patterns: headingPatterns(field),
    last: field.last ?? false,
  }));

const columnIndexIn = (headings: readonly string[], { patterns, last }: Patterns[number]): number => {
  for (const pattern of patterns) {
    const index = headings[last ? 'findLastIndex' : 'findIndex']((heading) => pattern.test(heading));
    if (index !== -1) return index;
  }
  return -1;
};

/** Each field takes the first free column whose heading fits. */
const columnsIn = (headings: readonly Cell[], patterns: Patterns, chosen: TableChoices['columns'] = {}) => {
  const free = headings.map((cell, index) => (Object.values(chosen).includes(index) ? '' : compact(cell)));
  const columns: TableLayout['columns'] = {};
  for (const field of patterns) {
    const { key } = field;
    const index = Object.hasOwn(chosen, key) ? -1 : columnIndexIn(free, field);
    if (index !== -1) free[index] = '';
    columns[key] = index === -1 ? (chosen[key] ?? null) : index;
  }
  return columns;
};

export const filledIn = (row: readonly Cell[]): Cell[] => row.filter((cell) => cell !== '');

/**
 * Finds the row with the most known headings. If no row has two, takes the first wide row, unless numbers show that it
 * is data.
 */
const headingsIn = ({ rows }: Sheet, patterns: Patterns): { row: number; known: number } => {
  const first: { row: number; known: number; filled: Cell[] }[] = [];
  for (let i = 0; i < rows.length && first.length < SEARCHED_ROWS; i += 1) {
    const filled = filledIn(rows[i]);
    if (filled.length === 0) continue;
    const known = Object.values(columnsIn(filled, patterns)).filter((index) => index !== null).length;
    first.push({ row: i + 1, known, filled });
  }
  if (first.length === 0) return { row: 0, known: -1 };
  const best = first.reduce((a, b) => (b.known > a.known ? b : a));
  if (best.known >= 2) return best;
  const widest = Math.max(...first.map(({ filled }) => filled.length));
  const { row, filled } = first.find((it) => it.filled.length > widest / 2)!;
  return { row: filled.some((cell) => writtenIn(cell)) ? 0 : row, known: 0 };
};

export const tableLayoutOf = ({ sheets }: Book, fields: TableFields, choices: TableChoices): TableLayout => {
  const patterns = patternsOf(fields);
  const bestSheet = (): number => {
    const known = sheets.map((sheet) => headingsIn(sheet, patterns).known);
    return known.indexOf(Math.max(...known));
  };
  const sheet = choices.sheet !== undefined && choices.sheet in sheets ? choices.sheet : bestSheet();
  const headingRow = choices.headingRow ?? headingsIn(sheets[sheet], patterns).row;
  const headings = sheets[sheet].rows[headingRow - 1] ?? [];
  return { sheet, headingRow, headings, columns: columnsIn(headings, patterns, choices.columns) };
};
