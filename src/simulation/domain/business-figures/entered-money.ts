/**
 * Finds and removes the money that a user has entered: amounts, and the figures from which amounts follow. Currency,
 * failure rates, repair times and the assumptions of a sample are not among them.
 */
import type { PresenterMoney } from '../replay/story.ts';
import type { Scenario } from '../scenario.ts';
import { isLeftOut, leftOutCurrency, plainCurrency } from './amount-text.ts';
import { FIGURE_NAMES, FIGURES } from './figures.ts';
import { COMPANY_FIGURES, type FigureName } from './money.ts';

const ENTERED = new Set<string>([
  ...FIGURE_NAMES.filter((name) => ['amount', 'percent'].includes(FIGURES[name].unit)),
  ...COMPANY_FIGURES,
  'perHour',
]);

/** The amounts outside of the figures: what an hour without a service costs, and the prices typed into a bill. */
const OTHER_AMOUNTS = ['costPerHour', 'unitPrice'];

/** The parts of an action that say nothing without a figure. */
const FRAME = new Set(['do', 'at', 'vm']);

type Fields = Record<string, unknown>;

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

const isSet = (value: unknown): boolean =>
  isObject(value) ? Object.values(value).some(isSet) : Boolean(value);

export const hasEnteredFigure = (figures: unknown): boolean =>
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
 * Searches plain data of any format: a datacenter, actions, a drill or a story. Earlier versions wrote `stillDue` into each
 * design that they opened, from prices that are public unless they count here themselves.
 */
export const hasEnteredMoney = (data: unknown): boolean =>
  isObject(data) &&
  (hasEnteredFigure(figuresOf(data)) ||
    OTHER_AMOUNTS.some((key) => isSet(data[key])) ||
    (isObject(data.money) && hasEnteredFigure({ ...data.money, stillDue: 0 })) ||
    Object.values(data).some(hasEnteredMoney));

/** Copies the same kinds of data without their entered money. A datacenter needs `designWithoutMoney`. */
export const withoutEnteredMoney = <T>(data: T): T => {
  if (Array.isArray(data)) return data.filter((one) => !isEntryOfMoney(one)).map(withoutEnteredMoney) as T;
  if (!isObject(data)) return data;
  const figures = figuresOf(data);
  if (figures === data) return withoutFigures(data);
  if (isObject(figures)) return { ...data, args: withoutFigures(figures) };
  return Object.fromEntries(
    Object.entries(data)
      .filter(([key]) => !OTHER_AMOUNTS.includes(key))
      .map(([key, inner]) => [
        key,
        key === 'money' && isObject(inner) ? withoutFigures(inner) : withoutEnteredMoney(inner),
      ]),
  ) as T;
};

export const withLeftOutCurrency = <M extends { currency?: string | undefined }>(money: M) => ({
  ...money,
  currency: leftOutCurrency(money.currency),
});

/**
 * Copies a datacenter so that it has no entered money, and shows no other amounts instead. `work` is what is sent with
 * it, such as its actions.
 */
export const designWithoutMoney = (design: Scenario, work?: unknown): Scenario => {
  if (!hasEnteredMoney([design, work])) return design;
  const copy = withoutEnteredMoney(design);
  return { ...copy, money: withLeftOutCurrency(copy.money ?? {}) };
};

/** Whether a field for this figure stays empty, because its default would stand in for what was left out. */
export const isLeftOutFigure = (name: FigureName, currency: string): boolean =>
  isLeftOut(currency) && ENTERED.has(name);

/** Lets a copy show amounts again, once its recipient has entered some. */
export const withPlainCurrency = <M extends { currency?: string | undefined }>(money: M): M =>
  money.currency === undefined ? money : { ...money, currency: plainCurrency(money.currency) };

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
  hasEnteredFigure(amounts) || hasEnteredFigure(entered?.figures) || Boolean(entered?.amounts.length);

/** Keeps only the presenter's rates and times. */
export const withoutPresenterMoney = ({ amounts, entered }: PresenterMoney): PresenterMoney => ({
  ...(amounts && { amounts: withLeftOutCurrency({ ...amounts, perHour: null }) }),
  ...(entered && {
    entered: { ...entered, figures: withLeftOutCurrency(withoutFigures(entered.figures)), amounts: [] },
  }),
});

/** Returns every currency that plain data names, and the default one. */
export const currenciesIn = (data: unknown, found = new Set(['$'])): Set<string> => {
  if (!isObject(data)) return found;
  if (typeof data.currency === 'string') found.add(data.currency.trim());
  for (const inner of Object.values(data)) currenciesIn(inner, found);
  return found;
};
