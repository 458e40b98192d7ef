/** Reads the figure of a fact as people type it. */
import { RENEWAL, type FigureFact } from '../model/fact.ts';
import { readAmount, type ParsedAmount } from '../../../simulation/domain/business-figures/typed-amount.ts';

/** The unit may be typed, too. That of the renewal quote is the currency. */
export const readTypedFigure = (typed: string, { key, unit, min, max }: FigureFact): ParsedAmount => {
  if (key === RENEWAL) return readAmount(typed, { unit: 'amount', min, max }, unit);
  const [sign] = unit.split(' ');
  const text = typed.trim();
  const number = text.toLowerCase().endsWith(sign.toLowerCase())
    ? text.slice(0, text.length - sign.length)
    : text;
  return readAmount(number, { unit: 'count', min, max }, '');
};
