/** Describes the fields that a caller wants from a table, and the user's corrections to the reader's guesses. */
import type { DecimalMark } from './numbers.ts';
import type { Cell } from './sheet.ts';

export type Unit = {
  name: string;
  /** A pattern for the unit's spellings, as normalized by `compact`. */
  spelled: string;
  /** A one-letter form, as in `16G`. It is too short to match at the end of a heading. */
  letter?: string;
  /** Converts to the unit in which values are returned. */
  factor: number;
};

export type AmountFormat = {
  min: number;
  max: number;
  whole?: true;
  /** Values are returned in the first unit. At the end of a heading, the first matching unit wins. */
  units?: readonly Unit[];
  /** Returns the unit's name if neither heading nor cells have one. The default is the first unit. */
  guess?: (values: { median: number; highest: number }) => string;
  /**
   * Resolves an ambiguous number such as `4,096`. `whole`: the first unit and smaller ones have no fractions.
   * `fraction`: a program wrote the number with three decimals.
   */
  writtenAs?: 'whole' | 'fraction';
};

export type TableField = {
  label: string;
  /** A pattern for the field's headings, as normalized by `compact` and without a unit; or several patterns, best first. */
  headings: string | readonly string[];
  /**
   * A pattern for the words by which a heading says the opposite of the field. An inventory reads such a field from no
   * column with one of these words, or with a unit that the field does not have.
   */
  opposite?: string;
  /** Takes the last matching column instead of the first. */
  last?: true;
  required?: true;
  /** Words such as `NA` and `unknown` count as values, not as empty cells. */
  verbatim?: true;
  /**
   * A row with a value in this field is a record, even if it looks like a note or totals. With `alone`, even if it has
   * no other value.
   */
  marksRecord?: true | 'alone';
  /** Omitted for a text field. */
  amount?: AmountFormat;
};

export type TableFields = Readonly<Record<string, TableField>>;

type Value<F extends TableField> = F extends { amount: object } ? number : string;

/** A row of the table. A field that is not required is null if it has no column, or its cell is empty. */
export type TableRecord<F extends TableFields> = { row: number } & {
  -readonly [K in keyof F]: F[K] extends { required: true } ? Value<F[K]> : Value<F[K]> | null;
};

/** The user's corrections; anything omitted is guessed. Sheets and columns are counted from 0. */
export type TableChoices = {
  sheet?: number;
  /** Counted from 1; 0: the table has no headings. */
  headingRow?: number;
  decimalMark?: DecimalMark;
  /** The column of each field; null for none. */
  columns?: Record<string, number | null>;
  units?: Record<string, string>;
};

/** Reduces a cell to lowercase letters and digits, so that `Memory (GB)`, `memory_gb` and `MEMORYGB` are equal. */
export const compact = (cell: Cell): string =>
  String(cell)
    .slice(0, 100)
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll('%', 'percent')
    .replaceAll(/[^\p{L}\p{N}]/gu, '');

/** Returns the patterns for the whole headings of a field, with or without a unit, the best first. */
export const headingPatterns = ({ headings, amount }: Pick<TableField, 'headings' | 'amount'>): RegExp[] => {
  const units = amount?.units?.map(({ spelled }) => spelled).join('|') ?? '';
  return [headings].flat().map((it) => new RegExp(`^(${units})?(${it})((in)?(${units}))?$`));
};

export const SIZE_UNITS: readonly Unit[] = [
  { name: 'MB', spelled: 'mi?b|mo|m(?:ega)?bytes?', letter: 'm', factor: 1 },
  { name: 'GB', spelled: 'gi?b|go|g(?:iga)?bytes?', letter: 'g', factor: 1_024 },
  { name: 'TB', spelled: 'ti?b|t(?:era)?bytes?', letter: 't', factor: 1_024 * 1_024 },
  { name: 'KB', spelled: 'ki?b|k(?:ilo)?bytes?', factor: 1 / 1_024 },
  { name: 'bytes', spelled: 'bytes?', factor: 1 / 1_024 / 1_024 },
];

/** A workbook stores a cell that shows 18 % as 0.18. */
export const PERCENT: AmountFormat = {
  min: 0,
  max: 100,
  units: [
    { name: '%', spelled: 'percent|pct', factor: 1 },
    { name: 'fraction of 1', spelled: 'fraction', factor: 100 },
  ],
  guess: ({ highest }) => (highest <= 1 ? 'fraction of 1' : '%'),
};
