/** Prices a fix as what it adds to today's bill, and lists the changes that protect a datacenter. */
import { PROTECTIONS } from '../../../../simulation/what-if/changes/backups.ts';
import type { Purchase } from '../../model/table/table.ts';
import {
  type Bill,
  type BillItem,
  isYearly,
  subtractItems,
  amountOf,
  billOf,
} from '../../../bill/model/bill.ts';
import type { Pricing } from '../../../../simulation/domain/business-figures/design-price.ts';
import type { FigureName } from '../../../../simulation/domain/business-figures/money.ts';
import { FIGURES } from '../../../../simulation/domain/business-figures/figures.ts';
import { figureOriginOf } from '../../../../simulation/domain/business-figures/origins.ts';
import { exactText } from '../../../bill/model/entries.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { type ProtectionKind, PROTECTION_KINDS } from '../../../../simulation/domain/replay/changes.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { Biller } from '../../../bill/worker/biller.ts';
import { parseScenario } from '../../../../simulation/scenario/parse.ts';
import { toFile } from '../../../../simulation/scenario/to-file.ts';

export type FixPrice = Pick<Purchase, 'price' | 'perYear' | 'lines'>;

const itemsIn = ({ lines }: Bill, isEachYear: boolean): BillItem[] =>
  lines.flatMap(({ key, items }) => (isYearly(key) === isEachYear ? items : []));

export const priceBetween = (before: Bill, after: Bill, { money, basis }: Pricing): FixPrice => {
  const sourceOf = (figure?: FigureName) =>
    figure
      ? `${FIGURES[figure].label}. ${figureOriginOf(figure, money[figure], basis, money.exchangeRate)}`
      : '';
  const linesOf = (more: Bill, less: Bill, isSaved: boolean) =>
    [false, true].flatMap((isEachYear) =>
      subtractItems(itemsIn(more, isEachYear), itemsIn(less, isEachYear)).map((it) => ({
        text: `${isSaved ? 'Instead of ' : ''}${exactText(it.quantity)} × ${it.label}${isEachYear ? `, for ${formatQuantity(after.years, 'year')}` : ''}`,
        amount: (isSaved ? -1 : 1) * amountOf(it) * (isEachYear ? after.years : 1),
        source: sourceOf(it.figure),
      })),
    );
  const lines = [...linesOf(after, before, false), ...linesOf(before, after, true)];
  const price = Math.max(0, after.total - before.total);
  return {
    price,
    lines: price > 0 ? lines : [],
    perYear: price > 0 && after.now === before.now ? price / after.years : null,
  };
};

/** The setup is only read when it is needed. Its `scenario` is null if it exceeds a limit, such as the number of stores. */
export type PricedProtection = FixPrice & {
  kind: ProtectionKind;
  title: string;
  scenario: () => Scenario | null;
};

/** Returns the changes that apply to today's setup, the cheapest first. */
export const protectionsFor = (biller: Biller): PricedProtection[] => {
  const { today, baseline } = biller;
  const billFor = (kind: ProtectionKind, setup: Scenario) =>
    kind === 'replicas'
      ? biller.billOf(setup)
      : billOf(biller.protectionOf(setup), baseline.pricing.money.termYears);
  return PROTECTION_KINDS.flatMap((kind) => {
    const draft = structuredClone(today);
    const title = PROTECTIONS[kind](draft);
    if (!title) return [];
    const scenario = () => {
      const read = parseScenario(toFile(draft));
      return read.ok ? read.scenario : null;
    };
    const priced = kind === 'replicas' ? scenario() : draft;
    return priced
      ? {
          kind,
          title,
          scenario,
          ...priceBetween(billFor(kind, today), billFor(kind, priced), baseline.pricing),
        }
      : [];
  }).sort((a, b) => a.price - b.price);
};
