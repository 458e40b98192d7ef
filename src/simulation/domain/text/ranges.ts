/** Describes ranges of numbers. The text always gives the whole rule, whichever part of it was broken. */

export type NumberRange = { min: number; max: number; whole: boolean; unit?: string };

/** Formats a number with thousands separators: 1,048,576. */
export const grouped = (amount: number): string => {
  const [digits, ...decimals] = String(amount).split('.');
  return [digits.replaceAll(/\B(?=(\d{3})+$)/g, ','), ...decimals].join('.');
};

const isQuotedNumber = (value: unknown): boolean =>
  typeof value === 'string' && /^\s*-?\d+(\.\d+)?\s*$/.test(value);

/** Describes what is needed in place of `value`, as in "a whole number of MB from 512 to 1,048,576". */
export const rangeText = ({ min, max, whole, unit }: NumberRange, value?: unknown): string => {
  const range =
    max >= Number.MAX_SAFE_INTEGER
      ? `of ${grouped(min)} or more`
      : `${unit === undefined ? '' : `of ${unit} `}from ${grouped(min)} to ${grouped(max)}`;
  return `a ${whole ? 'whole ' : ''}number ${range}${isQuotedNumber(value) ? ', without quotes' : ''}`;
};
