/** Parses numbers as they are written in different countries: `1,024.5`, `1.024,5`, `1 024,5`, `4 GB`, `18%`. */
import type { Cell } from './sheet.ts';

export type DecimalMark = '.' | ',';

/** A number's value under each decimal mark (NaN if invalid with that mark), and the text that follows it. */
export type WrittenNumber = Record<DecimalMark, number> & { unit: string };

const NUMBER = /^'?([-+−]?) ?([.,]?\d(?:[\d.,'’ ]*\d)?[.,]?)(e[-+]?\d+)? ?([a-z%/ ]*)$/i;

/** The valid digit groupings for each decimal mark. In India, all groups but the last have two digits. */
const SHAPES: Record<DecimalMark, RegExp> = {
  '.': /^(\d*|[1-9]\d{0,2}([,'’ ]\d{3})+|[1-9]\d?(,\d\d)+,\d{3})(\.\d*)?$/,
  ',': /^(\d*|[1-9]\d{0,2}([.'’ ]\d{3})+)(,\d*)?$/,
};

/** Digits, marks and letters as East Asian keyboards type them. */
const FULL_WIDTH = /[！-～]/g;

const LONGEST = 60;

/** Returns null if the cell is not a number with either mark. */
export const writtenIn = (cell: Cell): WrittenNumber | null => {
  if (typeof cell === 'number') return { '.': cell, ',': cell, unit: '' };
  // A fast path: most cells are plain digits, and are read several times faster this way.
  if (/^\d{1,9}$/.test(cell)) return { '.': Number(cell), ',': Number(cell), unit: '' };
  const parts =
    cell.length > LONGEST ? null : NUMBER.exec(cell.replaceAll(FULL_WIDTH, (it) => it.normalize('NFKC')));
  if (parts === null) return null;
  const [, sign, digits, exponent = '', unit] = parts;
  const valueWith = (mark: DecimalMark): number => {
    if (!SHAPES[mark].test(digits)) return NaN;
    const [whole, fraction = ''] = digits.split(mark);
    return Number(`${sign.replace('−', '-')}${whole.replaceAll(/\D/g, '')}.${fraction}${exponent}`);
  };
  const written = { '.': valueWith('.'), ',': valueWith(','), unit };
  return Number.isNaN(written['.']) && Number.isNaN(written[',']) ? null : written;
};

/** The decimal mark that these numbers prove; null if they prove none, or both. */
export const markIn = (numbers: readonly (WrittenNumber | null)[]): DecimalMark | null => {
  const excludes = (mark: DecimalMark) => numbers.some((written) => written && Number.isNaN(written[mark]));
  const [noPoint, noComma] = [excludes('.'), excludes(',')];
  return noPoint === noComma ? null : noPoint ? ',' : '.';
};

/** Returns null for a number such as `1,024` if the mark is not known. */
export const parsedNumberOf = (written: WrittenNumber, mark: DecimalMark | null): number | null => {
  const [point, comma] = [written['.'], written[',']];
  if (Number.isNaN(point)) return comma;
  if (Number.isNaN(comma) || point === comma) return point;
  return mark && written[mark];
};
