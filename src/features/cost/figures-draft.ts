/** What was typed into the dialog of all figures, and the actions that it stands for. */
import type { ActionArgs } from '../../domain/actions.ts';
import type { VmId } from '../../domain/ids.ts';
import {
  CURRENCY_PATTERN,
  CURRENCY_WORDS,
  FIGURE_NAMES,
  FIGURES,
  usualOf,
  VM_AMOUNT,
} from '../../domain/money/figures.ts';
import type { Basis, FigureName, Money, VmAmount } from '../../domain/money/money.ts';
import { readAmount, typedText, type Typed } from '../../domain/money/typed-amount.ts';
import { fieldText, readField } from './figure-field.ts';

export type Field = FigureName | 'currency' | VmId;

/** Only fields that were typed in are listed. The others show what they would be after the change. */
export type Draft = { restoreDefaults: boolean; typed: Partial<Record<Field, string>> };

const valueOf = (typed: Typed): number | undefined => ('value' in typed ? typed.value : undefined);

export const readDraft = (
  { restoreDefaults, typed: given }: Draft,
  present: Money,
  amounts: readonly VmAmount[],
  basis: Basis,
) => {
  const defaults = Object.fromEntries(FIGURE_NAMES.map((name) => [name, usualOf(name, basis)]));
  const before = restoreDefaults ? { ...present, ...defaults, currency: '$' } : present;
  const currency = (given.currency ?? before.currency).trim();
  // Another currency asks for its rate, or $100 would become €100.
  const typed: Draft['typed'] =
    currency === before.currency ? given : { exchangeRate: currency === '$' ? '1' : '', ...given };
  const rateText = typed.exchangeRate ?? typedText(before.exchangeRate);
  const exchangeRate = valueOf(readAmount(rateText, FIGURES.exchangeRate, currency)) ?? before.exchangeRate;
  // Defaults follow the value of the dollar; the user's own amounts stay as they are.
  const untouched = (name: FigureName) =>
    before[name] === usualOf(name, basis, before.exchangeRate)
      ? usualOf(name, basis, exchangeRate)
      : before[name];
  const figures = FIGURE_NAMES.map((name) => {
    const text = typed[name] ?? fieldText(name, untouched(name));
    // The text is rounded, so a field that was not typed in keeps its value.
    const read: Typed =
      typed[name] === undefined ? { value: untouched(name) } : readField(name, text, currency);
    return { name, text, read };
  });
  const machines = amounts.map(({ vm, name, perHour }) => {
    const text = typed[vm] ?? typedText(perHour);
    return { vm, name, perHour, text, read: readAmount(text, VM_AMOUNT, currency) };
  });
  const currencyProblem = CURRENCY_PATTERN.test(currency) ? undefined : `Enter ${CURRENCY_WORDS}.`;
  const isValid = !currencyProblem && [...figures, ...machines].every(({ read }) => 'value' in read);
  const values = Object.fromEntries(figures.map(({ name, read }) => [name, valueOf(read)]));
  const differs =
    currency !== present.currency || FIGURE_NAMES.some((name) => values[name] !== present[name]);
  const own = figures.filter(({ name, read }) => valueOf(read) !== usualOf(name, basis, exchangeRate));
  const changes: ActionArgs['configureMoney'][] = [
    ...(differs
      ? [
          {
            restoreDefaults: true,
            currency,
            ...Object.fromEntries(own.map(({ name }) => [name, values[name]])),
          },
        ]
      : []),
    ...machines
      .filter(({ read, perHour }) => valueOf(read) !== perHour)
      .map(({ vm, read }) => ({ vm, perHour: valueOf(read) })),
  ];
  return { currency, currencyProblem, exchangeRate, figures, machines, changes: isValid ? changes : null };
};
