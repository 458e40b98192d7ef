/**
 * Finds and removes the money that a user has entered: amounts, and the figures from which amounts follow. Currency,
 * failure rates, repair times and the assumptions of a sample are not among them.
 */
import type { PresenterMoney } from '../replay/story.ts';
import { FIGURE_NAMES, FIGURES } from './figures.ts';
import { COMPANY_FIGURES } from './money.ts';

const ENTERED = new Set<string>([
  ...FIGURE_NAMES.filter((name) => ['amount', 'percent'].includes(FIGURES[name].unit)),
  ...COMPANY_FIGURES,
  'perHour',
]);

/** The one amount outside of the figures: what an hour without a service costs. */
const SERVICE_COST = 'costPerHour';

/** The parts of an action that say nothing without a figure. */
const FRAME = new Set(['do', 'at', 'vm']);

type Fields = Record<string, unknown>;

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

const isSet = (value: unknown): boolean =>
  isObject(value) ? Object.values(value).some(isSet) : Boolean(value);

const hasFigure = (figures: unknown): boolean =>
  isObject(figures) && Object.keys(figures).some((name) => ENTERED.has(name) && isSet(figures[name]));

const withoutFigures = <T extends object>(figures: T): T =>
  Object.fromEntries(
    // In an action, `vm` is the owner of the amount.
    Object.entries(figures).filter(([name]) => !ENTERED.has(name) && name !== 'vm'),
  ) as T;

/** Returns the figures of an action that changes them, as a file or a journal has it. */
const figuresOf = (action: Fields): unknown => {
  if (action.do === 'configureMoney') return action;
  return action.name === 'configureMoney' ? action.args : undefined;
};

/** Whether an action does nothing but enter money, so that a copy without that money leaves it out. */
const isEntryOfMoney = (action: unknown): boolean => {
  const figures = isObject(action) && figuresOf(action);
  return isObject(figures) && Object.keys(figures).every((name) => ENTERED.has(name) || FRAME.has(name));
};

/**
 * Searches plain data of any format: a datacenter, actions, a drill or a story. Cost writes `stillDue` into each design
 * that it opens, from prices that are public unless they count here themselves.
 */
export const hasEnteredMoney = (data: unknown): boolean =>
  isObject(data) &&
  (hasFigure(figuresOf(data)) ||
    isSet(data[SERVICE_COST]) ||
    (isObject(data.money) && hasFigure({ ...data.money, stillDue: 0 })) ||
    Object.values(data).some(hasEnteredMoney));

/** Copies the same kinds of data without their entered money, so that the defaults apply. */
export const withoutEnteredMoney = <T>(data: T): T => {
  if (Array.isArray(data)) return data.filter((one) => !isEntryOfMoney(one)).map(withoutEnteredMoney) as T;
  if (!isObject(data)) return data;
  const figures = figuresOf(data);
  if (figures === data) return withoutFigures(data);
  if (isObject(figures)) return { ...data, args: withoutFigures(figures) };
  return Object.fromEntries(
    Object.entries(data)
      .filter(([key]) => key !== SERVICE_COST)
      .map(([key, inner]) => [
        key,
        key === 'money' && isObject(inner) ? withoutFigures(inner) : withoutEnteredMoney(inner),
      ]),
  ) as T;
};

/** Like `withoutEnteredMoney`, for a journal whose actions refer to the timed actions `orders` by position. */
export const journalWithoutMoney = <A extends { order?: number }>(
  actions: readonly A[],
  orders: readonly unknown[],
): A[] => {
  const leftOut = orders.flatMap((one, index) => (isEntryOfMoney(one) ? index : []));
  return withoutEnteredMoney(actions).map((action) => {
    const { order } = action;
    return order === undefined
      ? action
      : { ...action, order: order - leftOut.filter((index) => index < order).length };
  });
};

export const hasPresenterMoney = ({ amounts, entered }: PresenterMoney): boolean =>
  hasFigure(amounts) || hasFigure(entered?.figures) || Boolean(entered?.amounts.length);

/** Keeps only the presenter's currency, rates and times. */
export const withoutPresenterMoney = ({ amounts, entered }: PresenterMoney): PresenterMoney => ({
  ...(amounts && { amounts: { ...amounts, perHour: null } }),
  ...(entered && { entered: { ...entered, figures: withoutFigures(entered.figures), amounts: [] } }),
});

/** Returns every currency that plain data names, and the default one. */
export const currenciesIn = (data: unknown, found = new Set(['$'])): Set<string> => {
  if (!isObject(data)) return found;
  if (typeof data.currency === 'string') found.add(data.currency.trim());
  for (const inner of Object.values(data)) currenciesIn(inner, found);
  return found;
};
