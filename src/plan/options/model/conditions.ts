/**
 * The conditions on which the signed amount for a datacenter file depends, each with its price. An import has its own
 * caveats.
 */
import { OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';

import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';

import { can } from '../../../simulation/domain/versions/versions.ts';
import { ourName } from './alternatives.ts';
import { subtractItems } from './bill-items.ts';
import { bestOf, type DesignColumn, type Recommendation } from './recommend.ts';
import type { Bill } from './table.ts';
import { supportEndOf } from '../../../simulation/domain/versions/support.ts';

/** A current license also covers earlier versions, so the newest costs a buyer nothing extra. */
const supportText = ({ os, alreadyOwned }: Recommendation): string | false => {
  if (!can(os, 'laterHardware')) return `${OS_NAMES[os]} is out of support today: this plans for its time.`;
  const endsOn = supportEndOf(os);
  return (
    endsOn !== null &&
    `${OS_NAMES[os]} has no support after ${endsOn}: ${alreadyOwned ? 'every design includes the upgrade' : 'install 2025, which these licenses cover'}.`
  );
};

const ifTiedOf = ({ bill }: DesignColumn): number => bill.total + Math.max(0, bill.ifTied ?? 0);

/**
 * The extra cost if the owned licenses are tied to their hosts (OEM). With a quote, rounding alone can leave a dollar
 * or two.
 */
const tiedText = (column: DesignColumn, result: Recommendation): string | false => {
  const { columns, currency } = result;
  const more = (one: DesignColumn) => amountText(ifTiedOf(one) - column.bill.total, currency);
  const best = columns
    .filter(({ missed }) => missed.length === 0)
    .reduce((a, b) => (ifTiedOf(b) < ifTiedOf(a) ? b : a), column);
  return (
    (column.bill.ifTied ?? 0) > 2 &&
    `If our licenses are OEM, ${best === column ? `add ${more(column)}` : `“${ourName(best, result)}” wins, at ${more(best)} more`}.`
  );
};

const formsPool = ({ design }: DesignColumn, { yours }: Recommendation): boolean =>
  design.rebuilt !== undefined &&
  design.rebuilt.added < design.hosts - (design.shape.replicaHosts ?? 0) &&
  design.shape.storage === 'pool' &&
  yours.design.shape.storage !== 'pool';

/** The design to take if the owned hosts cannot form the pool that is recommended. */
export const fallbackFor = (column: DesignColumn, result: Recommendation): DesignColumn | null =>
  formsPool(column, result)
    ? bestOf(result.all.filter((it) => it.missed.length === 0 && !formsPool(it, result)))
    : null;

const certifiedText = (column: DesignColumn, result: Recommendation): string | false => {
  const next = fallbackFor(column, result);
  return (
    formsPool(column, result) &&
    `Our hosts must be certified for Storage Spaces Direct${next ? `, or the next design costs ${amountText(next.bill.total - column.bill.total, result.currency)} more` : ''}.`
  );
};

export const pricedConditions = (column: DesignColumn, result: Recommendation): string[] =>
  column.design.clusters
    ? []
    : [certifiedText(column, result), supportText(result), tiedText(column, result)].filter(
        (text) => text !== false,
      );

/** Lists what is due now, each quantity with its unit price, so that a reader can redo the sums. */
export const unitsText = ({ lines }: Bill, currency: string): string =>
  subtractItems(lines.flatMap(({ now, items }) => (now > 0 ? items : [])))
    .map(
      ({ label, quantity, unitPrice }) =>
        `${label}: ${Number(quantity.toFixed(3))}\u00a0×\u00a0${amountText(unitPrice, currency)}.`,
    )
    .join(' ');
