/** Reads the records of a table. Each row becomes a record, has a problem, or is listed as something else. */
import { formatQuantity } from '../format/format.ts';
import {
  amountReader,
  settledNumbers,
  columnUnitOf,
  type CellProblem,
  type NumberColumn,
  type UnitGuess,
} from './amounts.ts';
import type { TableChoices, TableField, TableFields, TableRecord } from './fields.ts';
import { tableLayoutOf, type TableLayout } from './layout.ts';
import { markIn, writtenIn, type DecimalMark } from './numbers.ts';
import { sortRows, type OtherRow, type SheetRow } from './rows.ts';
import { columnLetters, shortenedCell, type Book, type Cell, type TableProblem } from './sheet.ts';

/** How a table was read, for a person to check. */
export type TableReading = Omit<TableLayout, 'headings'> & {
  form: string;
  sheets: string[];
  /** For each column of the sheet, a title such as `C (Cores)`, and its first three values. */
  titles: { title: string; examples: string[] }[];
  /** The unit of each field. */
  units: Record<string, UnitGuess | null>;
  /** null if no number reveals the mark, or the numbers disagree. */
  decimalMark: DecimalMark | null;
};

export type TableRecords<F extends TableFields> = {
  reading: TableReading;
  /** The labels of required fields without a column. While there are any, no row is read. */
  missing: string[];
  records: TableRecord<F>[];
  /** A row with a problem is not among the records, unless `keepsRows` is set and only a cell is unreadable. */
  problems: TableProblem[];
  others: OtherRow[];
};

/** What people and programs write for "no value". */
export const NO_VALUE = /^([-–—?]*|n\/?a|n\.a\.|null|unknown)$/i;

const examplesIn = (data: readonly SheetRow[], column: number): string[] => {
  const examples: string[] = [];
  for (let i = 0; i < data.length && examples.length < 3; i += 1)
    if ((data[i].cells[column] ?? '') !== '') examples.push(shortenedCell(data[i].cells[column]));
  return examples;
};

const titlesOf = (headings: readonly Cell[], data: readonly SheetRow[]): TableReading['titles'] => {
  const width = data.reduce((max, { cells }) => Math.max(max, cells.length), headings.length);
  return Array.from({ length: width }, (_, index) => ({
    title: columnLetters(index) + (headings[index] ? ` (${shortenedCell(headings[index])})` : ''),
    examples: examplesIn(data, index),
  }));
};

/**
 * Parses the numeric columns. A column that proves its own decimal mark keeps it, because columns may be pasted from
 * several sources.
 */
const numberColumns = (
  data: readonly SheetRow[],
  layout: TableLayout,
  fields: TableFields,
  choices: TableChoices,
) => {
  const chosen = choices.decimalMark;
  const all = Object.entries(layout.columns).flatMap(([key, index]) => {
    const { amount } = fields[key];
    if (index === null || amount === undefined) return [];
    const numbers = data.map(({ cells }) => writtenIn(cells[index] ?? ''));
    const column = { heading: layout.headings[index] ?? '', numbers, mark: markIn(numbers) };
    return {
      key,
      ...column,
      numbers: chosen ? numbers : settledNumbers(amount, column, choices.units?.[key]),
    };
  });
  const decimalMark = chosen ?? markIn(all.flatMap(({ numbers }) => numbers));
  const marked = all.map(({ key, ...column }): [string, NumberColumn] => [
    key,
    { ...column, mark: chosen ?? markIn(column.numbers) ?? decimalMark },
  ]);
  return { decimalMark, columns: new Map(marked) };
};

type CellReader = (cell: Cell, index: number) => Cell | null | CellProblem;

const cellReader =
  ({ label, required, verbatim }: TableField, read: CellReader = String): CellReader =>
  (cell, index) => {
    if (typeof cell === 'number' || (verbatim ? cell !== '' : !NO_VALUE.test(cell))) return read(cell, index);
    return required ? { reason: `${label} has no value.`, next: 'Fill in the cell.' } : null;
  };

/** `min`: the fewest cells that a row may have. */
type Widths = { width: number; min: number };

/** Some programs omit the empty cells at the end of a row. If only a few rows are short, they count as damaged instead. */
const widthsOf = (data: readonly SheetRow[], width: number, required: readonly number[]): Widths => {
  const short = data.filter(({ cells }) => cells.length < width).length;
  return { width, min: 2 * short >= data.length ? Math.max(0, ...required) + 1 : width };
};

/** Reports a row with too many or too few cells: in text, a wrong number of separators shifts the cells. */
const checkShift = ({ row, cells }: SheetRow, { width, min }: Widths): TableProblem | null => {
  const isLong = cells.length > width;
  if (width === 0 || (!isLong && cells.length >= min)) return null;
  return {
    row,
    column: columnLetters(Math.min(width, cells.length)),
    reason: `The row has ${formatQuantity(cells.length, 'cell')}, but there are ${width} headings.`,
    next: isLong
      ? 'Put quotation marks around a cell that contains the separator, or add the missing heading.'
      : 'Add the missing cells.',
  };
};

/** `keepsRows`: an unreadable cell of a field that is not required has no value, and its row is still a record. */
export const readRecords = <F extends TableFields>(
  book: Book,
  fields: F,
  choices: TableChoices & { keepsRows?: true } = {},
): TableRecords<F> => {
  const layout = tableLayoutOf(book, fields, choices);
  const { headings, ...where } = layout;
  const marks = Object.keys(fields).flatMap((key) => (fields[key].marksRecord && layout.columns[key]) ?? []);
  const fewest = Object.values(fields).some(({ marksRecord }) => marksRecord === 'alone') ? 1 : 2;
  const { data, others } = sortRows(book.sheets[layout.sheet], layout, marks, fewest);
  const { decimalMark, columns } = numberColumns(data, layout, fields, choices);
  const wanted = Object.entries(fields).map(([key, field]) => {
    const column = columns.get(key);
    const unit = column ? columnUnitOf(field.amount!, column, choices.units?.[key]) : null;
    const read = cellReader(field, column && amountReader(field.amount!, column, unit));
    return { key, field, unit, read, place: layout.columns[key] };
  });
  const titles = titlesOf(headings, data);
  const units = Object.fromEntries(wanted.map(({ key, unit }) => [key, unit]));
  const sheets = book.sheets.map(({ name }) => name);
  const reading = { ...where, form: book.form, sheets, titles, units, decimalMark };
  const required = wanted.filter(({ field }) => field.required);
  const missing = required.filter(({ place }) => place === null).map(({ field }) => field.label);
  const widths = widthsOf(
    data,
    headings.length,
    required.map(({ place }) => place ?? 0),
  );
  const [records, problems]: [TableRecord<F>[], TableProblem[]] = [[], []];
  for (const [i, { row, cells }] of missing.length > 0 ? [] : data.entries()) {
    const shift = checkShift(data[i], widths);
    const found = shift ? [shift] : [];
    const record: Record<string, Cell | null> = { row };
    let isRecord = shift === null;
    for (const { key, field, read, place } of shift ? [] : wanted) {
      const value = place === null ? null : read(cells[place] ?? '', i);
      const isProblem = typeof value === 'object' && value !== null;
      record[key] = isProblem ? null : value;
      if (!isProblem) continue;
      found.push({ row, column: titles[place!]?.title, ...value });
      if (field.required || !choices.keepsRows) isRecord = false;
    }
    // The cast is safe: the record was built from the field descriptions that define its type.
    if (isRecord) records.push(record as TableRecord<F>);
    problems.push(...found);
  }
  return { reading, missing, records, problems, others };
};
