/** Leaves the amounts out of finished texts, such as a sentence of a report or a cell of a list. */
import type { Rename } from './renamer.ts';

const LEFT_OUT = '…';

const NUMBER = String.raw`\d+(?:[.,]\d+)*`;
const PERCENTAGE = new RegExp(String.raw`${NUMBER}(?=\s?%)`, 'g');

/** Letters are a currency only at the start of a word, and before a space. */
const patternOf = (currency: string): string =>
  [
    /^\p{L}/u.test(currency) ? String.raw`(?<![\p{L}\p{N}])` : '',
    currency.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`),
    /\p{L}$/u.test(currency) ? String.raw`\s` : '',
  ].join('');

/**
 * Returns a function that masks every amount in these currencies. A text does not say which amounts follow from
 * entered ones, so list prices are masked too. So is the share of a quote, which gives the quote with a public price.
 */
export const amountMask = (currencies: Iterable<string>): Rename => {
  const patterns = Array.from(currencies, patternOf);
  if (patterns.length === 0) return (text) => text;
  const amount = new RegExp(`(${patterns.join('|')})${NUMBER}`, 'gu');
  return (text) => {
    const masked = text.replace(amount, `$1${LEFT_OUT}`);
    return /\bquote\b/.test(text) ? masked.replace(PERCENTAGE, LEFT_OUT) : masked;
  };
};
