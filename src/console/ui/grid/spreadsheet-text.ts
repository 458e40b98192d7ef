/**
 * Formats every table that is exported as a CSV file or to the clipboard. Names and titles come from users, so no cell
 * may become a formula. A spreadsheet takes text after an apostrophe literally.
 */
import Papa from 'papaparse';

export type Table = readonly (readonly (string | number)[])[];

/**
 * Matches each position where a formula could begin. In many countries, a spreadsheet starts a cell at each semicolon, and
 * then ignores our quotes. It also accepts the full-width forms of the signs.
 */
const FORMULA_START = /(?<=^|[;\t\r\n])(?=[\s"]*[=+\-@＝＋－＠])/g;
/** A number with its sign and unit, such as -1 or +5 %. */
const SIGNED_AMOUNT = /^[+-]\d[\d,.]*( ?[%\w]+)?$/;
/** Texts that a spreadsheet would turn into a number, a date, a time or a truth value: 007, 1E5, 1-2, MAR1, TRUE. */
const CONVERTED =
  /^(?:[$(]?\.?\d[\d\s.,:/%)-]*(?:e[+-]?\d+|[ap]m?)?|true|false|(?=.*\d)\d*[ -]?(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[ -]?\d*)$/i;

/** Marks a name as text if a spreadsheet would read it as a formula, a number, a date or a truth value. */
export const asTextCell = (text: string): string =>
  CONVERTED.test(text) || text.search(FORMULA_START) === 0 ? `'${text}` : text;

const withoutFormulas = (table: Table) =>
  table.map((row) =>
    row.map((cell) =>
      typeof cell === 'number' || SIGNED_AMOUNT.test(cell) ? cell : cell.replaceAll(FORMULA_START, "'"),
    ),
  );

/** Returns CSV text according to RFC 4180. Without the byte order mark, Excel would not read it as UTF-8. */
export const csvOf = (table: Table, { quotesAllText = false } = {}): string => {
  const quotes = (cell: unknown) => quotesAllText && typeof cell === 'string';
  return `\uFEFF${Papa.unparse(withoutFormulas(table), { quotes })}\r\n`;
};

/** Returns lines with tabs, which spreadsheets paste into cells. */
export const clipboardTextOf = (table: Table): string =>
  Papa.unparse(withoutFormulas(table), { delimiter: '\t' });
