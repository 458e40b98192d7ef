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

/** A line that has other typed prices gets its estimates back first. */
const atTypedPrices = (line: BillLine, typed: readonly TypedPrice[] = []): BillLine => {
  const items = line.items.map(({ estimate, ...it }): BillItem => {
    const [unitPrice, ours] = [
      typed.find((one) => one.item === it.label)?.unitPrice,
      estimate ?? it.unitPrice,
    ];
    return unitPrice === undefined ? { ...it, unitPrice: ours } : { ...it, unitPrice, estimate: ours };
  });
  return lineOf(line.key, items, line.label);
};

const SUPPORTED = new Set<LineKey>(['hosts', 'storage', 'network']);

/** Support is paid on the price of the hardware, so it follows the typed prices. */
export const withTypedPrices = (lines: readonly BillLine[], typed?: readonly TypedPrice[]): BillLine[] => {
  const priced = lines.map((line) => atTypedPrices(line, typed));
  const hardware = priced.flatMap(({ key, items }) => (SUPPORTED.has(key) ? items : []));
  const more = sumOf(hardware, (it) =>
    it.isWork ? 0 : it.quantity * (it.unitPrice - (it.estimate ?? it.unitPrice)),
  );
  return priced.map((line) => {
    if (line.key !== 'support' || line.items.length === 0) return line;
    const { estimatedQuantity, ...first } = line.items[0];
    const ours = estimatedQuantity ?? first.quantity;
    const quantity = more === 0 ? ours : Math.max(1, Math.round(1_000 * ours + more)) / 1_000;
    return lineOf(
      line.key,
      line.items.with(0, { ...first, quantity, ...(more !== 0 && { estimatedQuantity: ours }) }),
      line.label,
    );
  });
};

/** A line of Today is part of the upkeep, which every option has too. */
export const countsIn = ({ option }: OwnLine, name: string): boolean =>
  option === undefined ? name !== COLUMN_NAMES.today : option === name || option === COLUMN_NAMES.today;

/** Returns the bill of the option with this name. Entries that the bill has already are replaced. */
export const withEntries = (
  bill: Bill,
  name: string,
  { unitPrices, ownLines = [] }: ProposalEntries = {},
): Bill => {
  const itemsOf = (isEachYear: boolean) =>
    ownLines.flatMap((it) =>
      countsIn(it, name) && Boolean(it.yearly) === isEachYear
        ? item(it.item, it.unitPrice ?? 0, it.quantity)
        : [],
    );
  return withLines(bill, [
    ...withTypedPrices(
      bill.lines.filter((line) => !isOwn(line)),
      unitPrices,
    ),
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
