/** Reads and writes the numbers of cells, with the units and decimal marks that people use. */
import { amountReader } from '../../../../lib/tables/amounts.ts';
import { SIZE_UNITS, type AmountFormat } from '../../../../lib/tables/fields.ts';
import { parsedNumberOf, writtenIn } from '../../../../lib/tables/numbers.ts';
import { shortenedCell } from '../../../../lib/tables/sheet.ts';
import { typedText } from '../../../../simulation/domain/business-figures/typed-amount.ts';
import type { NumberStyle, CellRefusal } from './table.ts';

/** `unit` is the one in which the column is shown, and in which a bare number is typed. */
export type Measure = AmountFormat & { unit?: string };

export const GB = 1_024;

/** `fromMB`: a pasted column whose median is this large cannot be in GB. */
export const gigabytes = (min: number, max: number, fromMB: number): Measure => ({
  min,
  max,
  unit: 'GB',
  units: SIZE_UNITS,
  guess: ({ median }) => (median >= 2 ** 28 ? 'bytes' : median >= fromMB ? 'MB' : 'GB'),
});

export const count = (min: number, max: number): Measure => ({ min, max, whole: true });

export const minutes = (min: number, max: number, unit: 'min' | 'h' | 's'): Measure => ({
  min,
  max,
  unit,
  guess: () => unit,
  units: [
    { name: 'min', spelled: 'mins?|minutes?|minuten', letter: 'm', factor: 1 },
    { name: 'h', spelled: 'h|hrs?|hours?|std|stunden?', factor: 60 },
    { name: 'days', spelled: 'days?|tage?', letter: 'd', factor: 1_440 },
    { name: 'weeks', spelled: 'weeks?|wochen?', letter: 'w', factor: 10_080 },
    { name: 's', spelled: 'secs?|seconds?', letter: 's', factor: 1 / 60 },
  ],
});

const factorOf = ({ units }: Measure, unit: string | undefined): number =>
  units?.find(({ name }) => name === unit)?.factor ?? 1;

/** Writes a value in the unit of its column, to two decimals. */
export const amountText = (value: number, measure: Measure): string =>
  typedText(Math.round((100 * value) / factorOf(measure, measure.unit)) / 100);

export const gbText = (megabytes: number): string =>
  `${typedText(Math.round((100 * megabytes) / GB) / 100)} GB`;

/** Writes minutes in the largest unit that needs no fraction. */
export const minutesText = (value: number): string => {
  if (value > 1_440 && value % 1_440 === 0) return `${value / 1_440} days`;
  if (value >= 60 && value % 30 === 0) return `${typedText(value / 60)} h`;
  return value > 0 && value < 1 ? `${Math.round(value * 60)} s` : `${typedText(value)} min`;
};

/** Returns the value of a number in the first unit of its measure, whatever its range; null if the text is none. */
export const numberIn = (text: string, measure: Measure, style: NumberStyle = {}): number | null => {
  const written = writtenIn(text);
  if (written === null) return null;
  const unit = style.unit ?? measure.unit;
  // Three digits after a single mark are thousands, as in 1,800 GB, but nobody has thousands of terabytes.
  const isFraction = /^t/i.test(written.unit || (unit ?? ''));
  const mark = style.mark ?? (written['.'] < written[','] === isFraction ? '.' : ',');
  const value = parsedNumberOf(written, mark)!;
  const read = amountReader(
    { ...measure, min: -Infinity, max: Infinity, whole: undefined },
    { heading: '', numbers: [{ ...written, '.': value, ',': value }], mark },
    unit === undefined ? null : { name: unit, from: 'choice' },
  )(text, 0);
  return typeof read === 'number' ? read : null;
};

export const readNumber = (text: string, measure: Measure, style: NumberStyle): number | CellRefusal => {
  const value = numberIn(text, measure, style);
  const withUnit = (it: number) => [amountText(it, measure), measure.unit].filter(Boolean).join(' ');
  const range = `Enter a ${measure.whole ? 'whole ' : ''}number from ${amountText(measure.min, measure)} to ${withUnit(measure.max)}.`;
  const nearest = value ?? numberIn(/\d[\d.,]*/.exec(text)?.[0] ?? '', measure, style);
  const fitting =
    nearest !== null &&
    Math.min(measure.max, Math.max(measure.min, measure.whole ? Math.round(nearest) : nearest));
  if (fitting === value) return fitting;
  const fault = value === null ? 'is not a number' : 'is not possible here';
  return {
    reason: text === '' ? 'This cell needs a value.' : `“${shortenedCell(text)}” ${fault}.`,
    next: range,
    ...(fitting !== false && { repair: { label: `Use ${withUnit(fitting)}`, text: withUnit(fitting) } }),
  };
};
