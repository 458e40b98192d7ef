/** Ranges of numbers in words: the whole rule, whichever half of it was broken. */

export type Range = { least: number; most: number; whole: boolean; unit?: string };

/** With a comma after each three digits: 1,048,576. */
export const grouped = (amount: number): string => {
  const [digits, ...decimals] = String(amount).split('.');
  return [digits.replaceAll(/\B(?=(\d{3})+$)/g, ','), ...decimals].join('.');
};

const isQuotedNumber = (value: unknown): boolean =>
  typeof value === 'string' && /^\s*-?\d+(\.\d+)?\s*$/.test(value);

/** What is needed in place of this value, as in "a whole number of MB from 512 to 1,048,576". */
export const rangeWords = ({ least, most, whole, unit }: Range, value?: unknown): string => {
  const range =
    most >= Number.MAX_SAFE_INTEGER
      ? `of ${grouped(least)} or more`
      : `${unit === undefined ? '' : `of ${unit} `}from ${grouped(least)} to ${grouped(most)}`;
  return `a ${whole ? 'whole ' : ''}number ${range}${isQuotedNumber(value) ? ', without quotes' : ''}`;
};
