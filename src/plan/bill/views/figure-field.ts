/** Helpers for the input field of a cost figure: its unit, formatting, parsing and hint. */
import { plainCurrency } from '../../../simulation/domain/business-figures/amount-text.ts';
import { isLeftOutFigure } from '../../../simulation/domain/business-figures/entered-money.ts';
import { FIGURES } from '../../../simulation/domain/business-figures/figures.ts';
import type { FigureName } from '../../../simulation/domain/business-figures/money.ts';
import { isOptional, figureOriginOf } from '../../../simulation/domain/business-figures/origins.ts';
import { RATE_NAMES, RATES } from '../../../simulation/domain/business-figures/rates.ts';
import {
  figureText,
  readAmount,
  type ParsedAmount,
} from '../../../simulation/domain/business-figures/typed-amount.ts';

export const figureUnitOf = (name: FigureName, currency: string): string | undefined => {
  const { unit } = FIGURES[name];
  return unit === 'amount' || name === 'exchangeRate'
    ? plainCurrency(currency)
    : unit === 'percent'
      ? '%'
      : undefined;
};

export const figureInputText = (name: FigureName, value: number, currency: string): string =>
  (value === 0 && isOptional(name)) || isLeftOutFigure(name, currency)
    ? ''
    : figureText(value, FIGURES[name].unit);

export const readField = (name: FigureName, text: string, currency: string): ParsedAmount =>
  text.trim() === '' && isOptional(name) ? { value: 0 } : readAmount(text, FIGURES[name], currency);

/** Returns the source of a figure. For a default failure rate, that is the basis of our estimate. */
export const figureHintOf: typeof figureOriginOf = (name, value, ...defaults) => {
  const rate = RATE_NAMES.find((one) => name === `${one}PerYear` && value === RATES[one].perYear);
  return rate ? `Our estimate. ${RATES[rate].basis}` : figureOriginOf(name, value, ...defaults);
};
