/** The bill of a design in the fields of `/cost/plan`. */
import { designPriceOf } from '../../../../simulation/domain/business-figures/design-price.ts';
import {
  type Design,
  devicesOf,
  hasLocalDisks,
  designShapeOf,
} from '../../../../simulation/domain/business-figures/designs.ts';
import { figureNamesOf, isOfPrices } from '../../../../simulation/domain/business-figures/figures.ts';
import type { Money } from '../../../../simulation/domain/business-figures/money.ts';
import { type DesignPrice, platformCostsOf } from '../../../../simulation/domain/business-figures/plan.ts';
import { PRICE_LISTS } from '../../../../simulation/domain/business-figures/price-lists.ts';
import { formatCount, formatQuantity } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import type { Baseline } from '../../../bill/worker/baseline.ts';
import { billAsNew } from '../../../bill/worker/bills.ts';
import { hostSizesOf } from '../../../bill/worker/bill-input.ts';
import type { KeyedDesign } from './keyed-designs.ts';
import type { Bill, BillLine } from '../../../bill/model/bill.ts';

const storageText = (design: Design): string => {
  const { length } = devicesOf(design);
  const arrays = formatQuantity(length, 'array');
  if (length < design.arrays.length) return `Storage Spaces Direct${length > 0 ? `, ${arrays}` : ''}`;
  if (!hasLocalDisks(design)) return arrays;
  return length > 0 ? `local disks, ${arrays} for guest clusters` : 'local disks';
};

/** Describes the open design's equipment, or how another design differs: `1 host with 64 GB, local disks`. */
const equipmentText = (design: Design, open: Design): string => {
  const [{ pools, sites }, { ramGB }] = [design, designShapeOf(design)];
  if (pools.length === 0) return `one computer each, ${storageText(design)}`;
  const [isOpen, clusters] = [design === open, pools.filter(({ isCluster }) => isCluster).length];
  return [
    formatQuantity(hostSizesOf(design).length, 'host') + (ramGB ? ` with ${formatCount(ramGB)} GB` : ''),
    isOpen && (clusters === 0 ? 'no cluster' : clusters > 1 && formatQuantity(clusters, 'cluster')),
    storageText(design),
    sites > 1 ? formatQuantity(sites, 'site') : open.sites > 1 && 'one site',
    isOpen && pools.some(({ replicas }) => replicas) && 'Hyper-V Replica',
    !isOpen && hostSizesOf(open).some(({ isEsx }) => isEsx) && 'Hyper-V',
  ]
    .filter(Boolean)
    .join(', ');
};

const billWith = (design: Design, baseline: Baseline, changed: Partial<Money>): Bill => {
  const { basis, money } = baseline.pricing;
  return billAsNew(design, { ...baseline, pricing: { basis, money: { ...money, ...changed } } });
};

export const priceFieldsOf = (
  { key, name, phrase, isPlural, design }: KeyedDesign,
  baseline: Baseline,
): DesignPrice => {
  const [{ money, basis }, { lines, total }] = [baseline.pricing, billAsNew(design, baseline)];
  const amountOf = (...keys: BillLine['key'][]) =>
    sumOf(lines, (it) => (keys.includes(it.key) ? it.now + money.termYears * it.perYear : 0));
  return {
    key,
    name,
    phrase,
    isPlural,
    equipment: equipmentText(design, baseline.open),
    hasCluster: design.pools.some(({ restarted }) => restarted.length > 0),
    hosts: hostSizesOf(design).length,
    shape: designShapeOf(design),
    items: designPriceOf(design, PRICE_LISTS[basis.priceYear], money).items,
    hardware: amountOf('hosts', 'storage', 'network'),
    licenses: amountOf('licenses'),
    setup: amountOf('setup'),
    running: amountOf('running', 'site', 'onCall'),
    support: amountOf('support'),
    price: total,
    nextDaySupport: total - billWith(design, baseline, { serverStopsMinutes: 60 * money.nextDayHours }).total,
  };
};

/**
 * Returns the names of the figures that affect the result. A price counts if raising it changes a total, so a host's
 * costlier licensing option does not.
 */
export const usedFiguresOf = (all: readonly KeyedDesign[], baseline: Baseline): string[] => {
  const { money, basis } = baseline.pricing;
  const amounts = all.map(
    ({ design }) =>
      (changed: Partial<Money>) =>
        billWith(design, baseline, { ...changed, quote: 0 }).total,
  );
  if (basis.priceYear !== 2008)
    amounts.push((changed) =>
      sumOf(platformCostsOf(baseline.open, { ...money, ...changed }), (it) => it.licenses),
    );
  const present = amounts.map((amountOf) => amountOf({}));
  const prices = figureNamesOf(basis.priceYear).filter(
    (name) =>
      isOfPrices(name) &&
      amounts.some((amountOf, i) => amountOf({ [name]: 2 * money[name] + 1 }) !== present[i]),
  );
  return [...prices, ...new Set(all.flatMap(({ plays }) => plays.map(({ name }) => `${name}PerYear`)))];
};
