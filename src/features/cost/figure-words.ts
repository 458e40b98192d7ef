/** What stands beside the field of a figure. */
import { FIGURES, usualOf } from '../../domain/money/figures.ts';
import type { FigureName } from '../../domain/money/money.ts';

export const unitOf = (name: FigureName, currency: string): string | undefined => {
  const { unit } = FIGURES[name];
  return unit === 'amount' || name === 'exchangeRate' ? currency : unit === 'percent' ? '%' : undefined;
};

/** Where a value comes from: the user, a source, or our own assumption. */
export const originOf = (name: FigureName, value: number | undefined, exchangeRate: number): string => {
  const { source } = FIGURES[name];
  if (value !== usualOf(name, exchangeRate)) return 'Your figure';
  return source === null ? 'Our assumption' : `Source: ${source}`;
};
