/** Reads a column of numbers: its unit, and the value of each cell in the unit of the field. */
import { compact, type AmountFormat, type Unit } from './fields.ts';
import { parsedNumberOf, type DecimalMark, type WrittenNumber } from './numbers.ts';
import { shortenedCell, type Cell, type TableProblem } from './sheet.ts';

export type UnitGuess = { name: string; from: 'choice' | 'heading' | 'cells' | 'values' };
export type CellProblem = Pick<TableProblem, 'reason' | 'next'>;

/** `numbers`: the parsed cells. */
export type NumberColumn = { heading: Cell; numbers: (WrittenNumber | null)[]; mark: DecimalMark | null };

const unitSpelled = (units: readonly Unit[], text: string): Unit | undefined =>
  units.find(({ spelled, letter = spelled }) => new RegExp(`^(${spelled}|${letter})$`).test(compact(text)));

const unitInHeading = (units: readonly Unit[], heading: Cell): Unit | undefined =>
  units.find(({ spelled }) => new RegExp(`(${spelled})$`).test(compact(heading))) ??
  unitSpelled(units, String(heading).split(' ')[0]);

const guessed = ({ guess }: AmountFormat, { numbers, mark }: NumberColumn): string | undefined => {
  const values = numbers.flatMap((written) => (written?.unit === '' && parsedNumberOf(written, mark)) || []);
  const sorted = Float64Array.from(values).sort();
  return values.length > 0
    ? guess?.({ median: sorted[values.length >> 1], highest: sorted.at(-1)! })
    : undefined;
};

/** Returns the unit for cells that have none of their own, and where it came from. */
export const columnUnitOf = (
  amount: AmountFormat,
  column: NumberColumn,
  chosen?: string,
): UnitGuess | null => {
  const { units } = amount;
  if (units === undefined) return null;
  if (units.some(({ name }) => name === chosen)) return { name: chosen!, from: 'choice' };
  const [inHeading, byValues] = [unitInHeading(units, column.heading), guessed(amount, column)];
  // A % in the heading settles nothing, because a workbook may store fractions below it.
  if (inHeading && inHeading.name !== '%') return { name: inHeading.name, from: 'heading' };
  const inCells = unitSpelled(units, column.numbers.find((written) => written?.unit)?.unit ?? '');
  if (inCells && byValues === undefined) return { name: inCells.name, from: 'cells' };
  const name = byValues ?? units[0].name;
  // Values above 1 can only be percent.
  return { name, from: name === '%' ? 'cells' : 'values' };
};

/** Returns a column's numbers, without the interpretations that `writtenAs` rules out. */
export const settledNumbers = (
  amount: AmountFormat,
  column: NumberColumn,
  chosen?: string,
): NumberColumn['numbers'] => {
  const { writtenAs, units } = amount;
  if (writtenAs === undefined) return column.numbers;
  const columnUnitName = columnUnitOf(amount, column, chosen)?.name;
  const isSmall = (units?.find(({ name }) => name === columnUnitName)?.factor ?? 1) <= 1;
  const hasPlain = column.numbers.some((written) => written && written['.'] === written[',']);
  return column.numbers.map((written) => {
    if (!written || parsedNumberOf(written, null) !== null) return written;
    const [fraction, whole] = written['.'] < written[','] ? (['.', ','] as const) : ([',', '.'] as const);
    // Next to numbers without decimals, `1,024` is more likely an integer that a spreadsheet has formatted.
    const isFraction = column.mark === null && (fraction === '.' || !hasPlain);
    if (writtenAs === 'fraction' && !isSmall && isFraction) return { ...written, [whole]: NaN };
    const isWhole = written.unit === '' ? isSmall : unitSpelled(units ?? [], written.unit)?.factor === 1;
    return isWhole && !Number.isInteger(written[fraction]) ? { ...written, [fraction]: NaN } : written;
  });
};

const outOfRange = (shown: string, { min, max, whole }: AmountFormat, unit?: Unit): CellProblem => {
  const [from, to] = [min, max].map((value) => Number((value / (unit?.factor ?? 1)).toPrecision(7)));
  const range = `${whole ? 'a whole number' : 'a number'} from ${from} to ${to}${unit ? ` (${unit.name})` : ''}`;
  return {
    reason: `${shown} is not ${range}.`,
    next: `Correct the cell${unit ? ', or choose another unit' : ''}.`,
  };
};

/** Returns a function that reads the cell at an index of the column. */
export const amountReader = (
  amount: AmountFormat,
  { numbers, mark }: NumberColumn,
  columnUnit: UnitGuess | null,
) => {
  const { units = [], min, max, whole } = amount;
  const known = new Map([['', units.find(({ name }) => name === columnUnit?.name)]]);
  const unitFor = (text: string) =>
    (known.has(text) ? known : known.set(text, unitSpelled(units, text))).get(text);
  return (cell: Cell, index: number): number | CellProblem => {
    const [written, shown] = [numbers[index], () => `"${shortenedCell(cell)}"`];
    const unit = unitFor(written?.unit ?? '');
    if (written === null || (written.unit !== '' && unit === undefined))
      return {
        reason: `${shown()} is not a number${units.length > 0 ? ' in a known unit' : ''}.`,
        next: 'Correct the cell, or choose another column.',
      };
    const value = parsedNumberOf(written, mark);
    if (value === null)
      return {
        reason: `${shown()} can mean ${written['.']} or ${written[',']}.`,
        next: 'Choose the decimal mark.',
      };
    // Rounding to twelve digits removes floating-point error: 0.07 × 100 is not exactly 7.
    const product = value * (unit?.factor ?? 1);
    const result = Number.isInteger(product) && product < 1e12 ? product : Number(product.toPrecision(12));
    const fits = result >= min && result <= max && (!whole || Number.isInteger(result));
    return fits ? result : outOfRange(shown(), amount, unit);
  };
};
