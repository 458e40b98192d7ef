/** The types that every table is read into, the limits of a table, and its possible problems. */
import { formatCount } from '../format/format.ts';

/** Only a workbook has numbers. An empty cell is an empty string. */
export type Cell = string | number;

/** `rows[0]` is row 1 as a spreadsheet counts, so empty rows keep their place. */
export type Sheet = { name: string; rows: Cell[][] };

/** `form`: the source's format, as shown to the user. Text has one unnamed sheet. */
export type Book = { form: string; sheets: Sheet[] };

export type TableProblem = { row?: number; column?: string; reason: string; next: string };

const MB = 1_024 * 1_024;

export const TABLE_LIMITS = {
  bytes: 20 * MB,
  /** For all parts of a workbook that are read. */
  unpackedBytes: 80 * MB,
  /** Per sheet. */
  rows: 50_000,
  columns: 256,
  /** Rows times columns, of all sheets together. */
  cells: 4_000_000,
} as const;

export const LIMITS_TEXT = `Up to ${TABLE_LIMITS.bytes / MB} MB (${TABLE_LIMITS.unpackedBytes / MB} MB unpacked), ${formatCount(TABLE_LIMITS.rows)} rows and ${TABLE_LIMITS.columns} columns.`;

/** Aborts the reading of a source. `readBook` catches it and returns the problem. */
export class UnreadableTableError extends Error {
  readonly problem: TableProblem;

  constructor(problem: TableProblem) {
    super(problem.reason);
    this.problem = problem;
  }
}

const TOO_MUCH: Record<keyof typeof TABLE_LIMITS, (max: number) => string> = {
  bytes: (max) => `The table is larger than ${max / MB} MB.`,
  unpackedBytes: (max) => `Unpacked, the workbook is larger than ${max / MB} MB.`,
  rows: (max) => `The table has more than ${formatCount(max)} rows.`,
  columns: (max) => `The table has more than ${max} columns.`,
  cells: (max) => `The table has more than ${formatCount(max)} cells.`,
};

export const checkTableLimit = (
  limit: keyof typeof TABLE_LIMITS,
  amount: number,
  max: number = TABLE_LIMITS[limit],
): void => {
  if (amount <= max) return;
  const next = 'Remove the sheets, rows and columns that are not needed, or split the table.';
  throw new UnreadableTableError({ reason: TOO_MUCH[limit](max), next });
};

/** Returns the spreadsheet letters (`A`, `Z`, `AA`) for a zero-based column index. */
export const columnLetters = (index: number): string =>
  (index < 26 ? '' : columnLetters(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26));

/** Truncates a cell for use in a message or list. */
export const shortenedCell = (cell: Cell, maxLength = 40): string => {
  const text = String(cell);
  return text.length > maxLength ? `${text.slice(0, maxLength - 1).toWellFormed()}…` : text;
};

/** Matches text that needs cleaning. Most cells are plain ASCII, and need only this test. */
const UNCLEAN = /[^ -~]|^ | $| {2}/;

/** Normalizes text that looks the same: removes invisible characters, and collapses whitespace to single spaces. */
export const cleanCell = (text: string): string =>
  !UNCLEAN.test(text)
    ? text
    : text
        .normalize('NFC')
        .replaceAll(/[\u00AD\u200B\u200E\u200F\u202A-\u202E\u2060\u2066-\u2069\uFEFF]/g, '')
        .replaceAll(/[\s\p{Cc}]+/gu, ' ')
        .trim();

/** Formats a problem, as in `Row 7, column C (Cores): "x" is not a number. Enter …` */
export const problemText = ({ row, column, reason, next }: TableProblem): string => {
  const location = row === undefined ? '' : `Row ${formatCount(row)}${column ? `, column ${column}` : ''}: `;
  return `${location}${reason} ${next}`;
};
