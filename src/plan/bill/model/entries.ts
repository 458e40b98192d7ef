/** Applies what the user has entered to a bill: unit prices, and own lines. */
import { COLUMN_NAMES } from '../../../simulation/domain/targets/options.ts';
import {
  type BillLine,
  type BillItem,
  lineOf,
  type Bill,
  item,
  withLines,
  type LineKey,
  isYearly,
  amountOf,
} from './bill.ts';
import type { TypedPrice, OwnLine, ProposalEntries } from '../../../simulation/domain/targets/proposal.ts';
import { amountText, isLeftOut } from '../../../simulation/domain/business-figures/amount-text.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';

const isOwn = ({ key }: BillLine): boolean => key === 'own' || key === 'ownYearly';

/** A line that has other typed prices gets its estimates back first. Support follows the typed prices of its hardware. */
export const withTypedPrices = (line: BillLine, typed: readonly TypedPrice[] = []): BillLine => {
  const typedFor = (label: string) => typed.find((one) => one.item === label)?.unitPrice;
  const items = line.items.map(({ estimate, ...it }): BillItem => {
    const [unitPrice, ours] = [typedFor(it.label), estimate ?? it.unitPrice];
    const more = sumOf(
      it.covers?.hardware ?? [],
      (part) => part.quantity * ((typedFor(part.label) ?? part.unitPrice) - part.unitPrice),
    );
    const quantity =
      more === 0
        ? (it.covers?.quantity ?? it.quantity)
        : Math.max(1, Math.round(1_000 * it.covers!.quantity + more)) / 1_000;
    return {
      ...it,
      quantity,
      unitPrice: unitPrice ?? ours,
      ...(unitPrice !== undefined && { estimate: ours }),
    };
  });
  return lineOf(line.key, items, line.label);
};

/** Returns the prices of the option with this name, its own first. Without a name, those that all options share. */
export const pricesIn = ({ unitPrices = [] }: ProposalEntries = {}, name?: string): TypedPrice[] => [
  ...unitPrices.filter(({ option }) => option !== undefined && option === name),
  ...unitPrices.filter(({ option }) => option === undefined),
];

/** Once an option is today's setup, its own prices are those of all options, so that its support stays as promised. */
export const pricesAfter = ({ unitPrices = [] }: ProposalEntries, name: string): TypedPrice[] => {
  const own = new Set(unitPrices.flatMap((it) => (it.option === name ? it.item : [])));
  return unitPrices.flatMap(({ option, ...price }) => {
    if (option === undefined) return own.has(price.item) ? [] : price;
    return option === name ? price : { ...price, option };
  });
};

/** A line of Today is part of the upkeep, which every option has too. */
export const countsIn = ({ option }: OwnLine, name: string): boolean =>
  option === undefined ? name !== COLUMN_NAMES.today : option === name || option === COLUMN_NAMES.today;

/** Returns the bill of the option with this name. Entries that the bill has already are replaced. */
export const withEntries = (bill: Bill, name: string, entries: ProposalEntries = {}): Bill => {
  const [unitPrices, { ownLines = [] }] = [pricesIn(entries, name), entries];
  const itemsOf = (isEachYear: boolean) =>
    ownLines.flatMap((it) =>
      countsIn(it, name) && Boolean(it.yearly) === isEachYear
        ? item(it.item, it.unitPrice ?? 0, it.quantity)
        : [],
    );
  return withLines(bill, [
    ...bill.lines.flatMap((line) => (isOwn(line) ? [] : withTypedPrices(line, unitPrices))),
    lineOf('own', itemsOf(false)),
    lineOf('ownYearly', itemsOf(true)),
  ]);
};

export type BillRow = BillItem & { key: LineKey; isOwn: boolean; now: number; perYear: number };

export const billRowsOf = ({ lines }: Bill): BillRow[] =>
  lines.flatMap((line) =>
    line.items.map((it) => ({
      ...it,
      key: line.key,
      isOwn: isOwn(line),
      now: isYearly(line.key) ? 0 : amountOf(it),
      perYear: isYearly(line.key) ? amountOf(it) : 0,
    })),
  );

/** With up to three decimals, and none that is zero. */
export const exactText = (value: number): string => {
  const [whole, ...decimals] = String(Number(value.toFixed(3))).split('.');
  return [formatCount(Number(whole)), ...decimals].join('.');
};

/** Like `amountText`, with the cents of a price that has some. */
export const unitPriceText = (price: number, currency: string): string => {
  const whole = amountText(Math.trunc(price), currency);
  return Number.isInteger(price) || isLeftOut(currency) ? whole : whole + price.toFixed(2).slice(-3);
};
