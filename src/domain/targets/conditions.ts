/** What the signed amount of a datacenter file depends on, each with its price. An import has its own caveats. */
import { OS_NAMES } from '../cluster-os.ts';
import { PRODUCTS } from '../evidence.ts';
import { amountText } from '../money/amount-text.ts';
import type { Money } from '../money/money.ts';
import { supportFor } from '../weak-points/support.ts';
import { byKind } from './bill-items.ts';
import { bestOf, type Column, type Recommendation } from './recommend.ts';
import type { Bill } from './table.ts';
import { sumOf } from '../../format/numbers.ts';

const licensesIn = ({ lines }: Bill): number => lines.find(({ key }) => key === 'licenses')?.now ?? 0;

/** A license of today also covers earlier versions, so only owned ones must be bought again. */
const upgradeText = (
  { design, bill }: Column,
  { os, alreadyOwned }: Recommendation,
  money: Money,
): string | false => {
  const product = PRODUCTS.find((it) => it === OS_NAMES[os]);
  if (!product) return `${OS_NAMES[os]} is out of support today: this plans for its time.`;
  const { endsOn } = supportFor(product);
  const price =
    Math.max(0, licensesIn(design.bills.bought) - licensesIn(bill)) +
    design.hosts * money.hoursPerNode * money.projectHour;
  return (
    endsOn < '2030' &&
    `${product} has no support after ${endsOn}: ${alreadyOwned ? `upgrading, a separate decision, costs up to ${amountText(price, money.currency)}` : 'install 2025, which these licenses cover'}.`
  );
};

const formsPool = ({ design }: Column, { yours }: Recommendation): boolean =>
  Boolean(design.rebuilt?.kept) && design.shape.storage === 'pool' && yours.design.shape.storage !== 'pool';

const certifiedText = (column: Column, result: Recommendation): string | false => {
  const next = bestOf(result.all.filter((it) => it.missed.length === 0 && !formsPool(it, result)));
  return (
    formsPool(column, result) &&
    `Our hosts must be certified for Storage Spaces Direct${next ? `, or the next design costs ${amountText(next.bill.total - column.bill.total, result.currency)} more` : ''}.`
  );
};

export const pricedConditions = (column: Column, result: Recommendation, money: Money): string[] => {
  const {
    design,
    bill: { ifTied = 0 },
  } = column;
  return design.clusters
    ? []
    : [
        upgradeText(column, result, money),
        certifiedText(column, result),
        ifTied > 2 && `If our licenses are OEM, add ${amountText(ifTied, money.currency)}.`,
      ].filter((text) => text !== false);
};

/** Each quantity with its unit price, so that a reader can redo the sums. */
export const unitsText = ({ lines }: Bill, when: 'now' | 'perYear', currency: string): string =>
  byKind(lines.flatMap((line) => (line[when] > 0 ? line.items : [])))
    .map((alike) => {
      const [{ label, unitPrice }] = alike;
      return `${label}: ${Number(sumOf(alike, (it) => it.quantity).toFixed(3))}\u00a0×\u00a0${amountText(unitPrice, currency)}.`;
    })
    .join(' ');
