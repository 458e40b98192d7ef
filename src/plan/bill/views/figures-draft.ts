/** Reads the draft of the "Change all figures" dialog into field values, and into its result: the entered figures, and the `configureMoney` actions that lead to them. */
import type { ActionArgs } from '../../../simulation/domain/actions.ts';
import {
  hasEnteredFigure,
  withPlainCurrency,
} from '../../../simulation/domain/business-figures/entered-money.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import {
  CURRENCY_PATTERN,
  CURRENCY_RULE,
  FIGURE_NAMES,
  FIGURES,
  defaultFigureOf,
  VM_AMOUNT,
} from '../../../simulation/domain/business-figures/figures.ts';
import type {
  EnteredMoney,
  PriceBasis,
  FigureName,
  Money,
  VmAmount,
} from '../../../simulation/domain/business-figures/money.ts';
import {
  readAmount,
  typedText,
  type ParsedAmount,
} from '../../../simulation/domain/business-figures/typed-amount.ts';
import { figureInputText, readField } from './figure-field.ts';

export type FigureField = FigureName | 'currency' | VmId;

/**
 * `typed` holds only the fields that the user has edited. The others show the value that they would have after the
 * change.
 */
export type FiguresDraft = { restoreDefaults: boolean; typed: Partial<Record<FigureField, string>> };

const valueOf = (typed: ParsedAmount): number | undefined => ('value' in typed ? typed.value : undefined);

export type DraftResult = { changes: ActionArgs['configureMoney'][]; entered: EnteredMoney };

export const readFiguresDraft = (
  { restoreDefaults, typed: input }: FiguresDraft,
  present: Money,
  amounts: readonly VmAmount[],
  basis: PriceBasis,
) => {
  const defaults = Object.fromEntries(FIGURE_NAMES.map((name) => [name, defaultFigureOf(name, basis)]));
  const before = restoreDefaults ? { ...present, ...defaults, currency: '$' } : present;
  const currency = (input.currency ?? before.currency).trim();
  // A change of currency empties the exchange rate so that the user must enter it. Otherwise $100 would become €100.
  const typed: FiguresDraft['typed'] =
    currency === before.currency ? input : { exchangeRate: currency === '$' ? '1' : '', ...input };
  const rateText = typed.exchangeRate ?? typedText(before.exchangeRate);
  const exchangeRate = valueOf(readAmount(rateText, FIGURES.exchangeRate, currency)) ?? before.exchangeRate;
  // Default amounts are converted at the new exchange rate; the user's own amounts stay unchanged.
  const untouched = (name: FigureName) =>
    before[name] === defaultFigureOf(name, basis, before.exchangeRate)
      ? defaultFigureOf(name, basis, exchangeRate)
      : before[name];
  const figures = FIGURE_NAMES.map((name) => {
    const text = typed[name] ?? figureInputText(name, untouched(name), currency);
    // The text is rounded, so an unedited field keeps its exact value instead of being parsed.
    const read: ParsedAmount =
      typed[name] === undefined ? { value: untouched(name) } : readField(name, text, currency);
    return { name, text, read };
  });
  const machines = amounts.map(({ vm, name, perHour }) => {
    const text = typed[vm] ?? typedText(perHour);
    return { vm, name, perHour, text, read: readAmount(text, VM_AMOUNT, currency) };
  });
  const currencyProblem = CURRENCY_PATTERN.test(currency) ? undefined : `Enter ${CURRENCY_RULE}.`;
  const isValid = !currencyProblem && [...figures, ...machines].every(({ read }) => 'value' in read);
  const values = Object.fromEntries(figures.map(({ name, read }) => [name, valueOf(read)]));
  const differs =
    currency !== present.currency || FIGURE_NAMES.some((name) => values[name] !== present[name]);
  const own = figures.filter(
    ({ name, read }) => valueOf(read) !== defaultFigureOf(name, basis, exchangeRate),
  );
  const ownFigures = { currency, ...Object.fromEntries(own.map(({ name }) => [name, values[name]])) };
  const changes: ActionArgs['configureMoney'][] = [
    ...(differs ? [{ restoreDefaults: true, ...ownFigures }] : []),
    ...machines
      .filter(({ read, perHour }) => valueOf(read) !== perHour)
      .map(({ vm, read }) => ({ vm, perHour: valueOf(read) })),
  ];
  const entered: EnteredMoney = {
    figures: hasEnteredFigure(ownFigures) ? withPlainCurrency(ownFigures) : ownFigures,
    amounts: machines.map(({ vm, name, read }) => ({ vm, name, perHour: valueOf(read) ?? 0 })),
    basis,
  };
  return {
    currency,
    currencyProblem,
    exchangeRate,
    figures,
    machines,
    result: isValid ? { changes, entered } : null,
  };
};
