/** Calculates a design's two bills: one for buying everything, and one for the owner of the open datacenter. */
import { designPriceOf } from '../../../../simulation/domain/business-figures/design-price.ts';
import {
  type Design,
  devicesOf,
  type HostPool,
  singlesOf,
} from '../../../../simulation/domain/business-figures/designs.ts';
import { PRICE_LISTS } from '../../../../simulation/domain/business-figures/price-lists.ts';
import { workItem } from '../../model/bill-items.ts';
import { licensesToOrder, withAssumedEditions } from '../../model/licenses.ts';
import { atShare, purchaseTotalOf } from '../../model/quote.ts';
import { withStillDue } from '../../model/still-due.ts';
import type { Bill, BillLine, DesignCandidate, ReusedHardware, DesignSource } from '../../model/table.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { type Baseline, rowName, unquoted } from '../baseline.ts';
import { type BillInput, formerOf, hostSizesOf, billLineOf } from './bill-input.ts';
import { orderedArraysOf, hostsLine, networkLine, storageLine } from './hardware-lines.ts';
import { withAdaptersOnly } from './second-path.ts';
import { withVmwareHosts, subscriptionLine } from './vmware.ts';
import { withPoolDrives } from './vsan-drives.ts';
import { retiringLine, setupLine, upkeepLines } from './work-lines.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';

/**
 * `stays`: the design stays on VMware, and its hosts are marked as ESX. `clusters`: groups the pools by imported
 * cluster.
 */
export type BilledDesign = {
  design: Design;
  source: DesignSource;
  stays: boolean;
  clusters: (design: Design) => ReadonlyMap<string | undefined, HostPool[]>;
};

/** Our assumption: migrating a machine without converting it takes this share of the work. */
const UNCONVERTED = 1 / 4;

const withPools = (design: Design, pools: HostPool[]): Design => ({
  ...design,
  pools,
  workloads: pools.flatMap(({ workloads }) => workloads),
});

const NOTHING: ReusedHardware = { hosts: [], arrays: 0, drives: 0 };

export const reusedBy = (design: Design, source: DesignSource, owned: Design): ReusedHardware => {
  const names =
    source.kind === 'new'
      ? (source.reuses ?? NOTHING).hosts
      : hostSizesOf(owned).flatMap((it) => (it.isWrittenOff ? [] : it.name));
  const max = source.kind === 'new' ? (source.reuses ?? NOTHING) : { arrays: Infinity, drives: Infinity };
  return {
    hosts: hostSizesOf(design).flatMap(({ name }) => (names.includes(name!) ? name! : [])),
    arrays: Math.min(max.arrays, devicesOf(design).length, devicesOf(owned).length),
    drives: max.drives,
  };
};

const billInputOf = (
  { design, source, stays }: Omit<BilledDesign, 'clusters'>,
  owned: Design,
  baseline: Baseline,
): BillInput => {
  const { basis, money: listed } = unquoted(baseline.pricing);
  // The vSphere subscription has its own line.
  const money = stays ? { ...listed, vsphereToday: 0, hoursPerVm: UNCONVERTED * listed.hoursPerVm } : listed;
  const price = designPriceOf(design, PRICE_LISTS[basis.priceYear], money);
  const reused = hostSizesOf(owned).length > 0 ? reusedBy(design, source, owned) : NOTHING;
  return { design, owned, reused, price, money, basis, isRebuilt: source.kind === 'new' };
};

/**
 * Returns the line for the licenses still to buy. Those of VMware hosts do not count on Hyper-V, because no imported
 * file shows that they cover a host.
 */
const licenseLine = (
  input: BillInput,
  licensed: readonly HostPool[],
  servers = input.owned.outside,
): BillLine => {
  const hasEsx = hostSizesOf(input.design).some(({ isEsx }) => isEsx);
  const { label, items } = licensesToOrder(
    { needed: input.design.pools, had: licensed.filter(({ hosts }) => hasEsx || !hosts[0].isEsx) },
    input.design.outside + singlesOf(input.design).filter(({ isWindows }) => isWindows).length - servers,
    input,
  );
  return billLineOf('licenses', label, items);
};

/** Returns the pools that stay licensed if licenses are tied to their hosts. */
const tiedTo = ({ hosts: kept }: ReusedHardware, pools: readonly HostPool[]): HostPool[] =>
  pools
    .map((pool) => ({ ...pool, hosts: pool.hosts.filter(({ name }) => kept.includes(name!)) }))
    .filter(({ hosts }) => hosts.length > 0);

/**
 * Returns the line for a Windows upgrade. All licenses are bought again, and installing a server is as much work as
 * adding a node.
 */
const upgradeLine = (input: BillInput): BillLine =>
  billLineOf('upgrade', 'Upgrade to 2025: licenses and work', [
    ...licenseLine(input, [], 0).items,
    workItem(input.price.parts.computers * input.money.hoursPerNode, input.money, 'upgrading'),
  ]);

/**
 * Returns an owner's lines for licenses and upgrades. A datacenter file is assumed to have volume licenses, which can
 * move. An import may have any kind, so its licenses stay with their hosts. An upgrade of Windows needs new ones, and
 * one of ESXi is part of the subscription.
 */
const ownersLicenses = (input: BillInput, { imported, isOutdated, outdatedHosts }: Baseline): BillLine[] => {
  if (!imported)
    return [isOutdated ? upgradeLine(input) : licenseLine(input, withAssumedEditions(input.owned).pools)];
  const upgraded = hostSizesOf(input.design).filter(
    (host) => outdatedHosts.has(host.name) && formerOf(host, input)?.host.isEsx === host.isEsx,
  );
  const hosts = input.reused.hosts.filter((name) => !upgraded.some((it) => it.name === name && !it.isEsx));
  return [
    licenseLine(input, tiedTo({ ...input.reused, hosts }, input.owned.pools)),
    billLineOf('upgrade', `Upgrade of ${formatQuantity(upgraded.length, 'host')} to a supported version`, [
      workItem(upgraded.length * input.money.hoursPerNode, input.money, 'upgrading'),
    ]),
  ];
};

/**
 * Returns the design without owned arrays and their switches, for calculating upkeep. No export shows that cost, and a
 * guess would be the only reason to retire most of them.
 */
const withoutOwnedArrays = ({ design, reused }: BillInput): Design => {
  const kept = orderedArraysOf(design).slice(0, reused.arrays);
  const pools = design.pools.map((pool) => ({
    ...pool,
    hosts: pool.hosts.map((host) => ({
      ...host,
      localMB: host.localMB ?? null,
      ports: host.ports.map((it) =>
        it.use === 'storage' && !pool.needsDatacenter ? { ...it, switch: null } : it,
      ),
    })),
  }));
  // Drives that are added to an array are part of it.
  const others = design.arrays.filter(
    (it) => !kept.some((own) => own === it || (own.id === it.id && it.drivesMB)),
  );
  return kept.length > 0 ? { ...design, pools, arrays: others } : design;
};

const totalOf = (all: readonly BillLine[], years: number): Bill => {
  const lines = all.filter(({ now, perYear }) => now + perYear > 0);
  const [now, perYear] = [sumOf(lines, (it) => it.now), sumOf(lines, (it) => it.perYear)];
  return { now, perYear, total: Math.round(now + years * perYear), lines };
};

/**
 * Returns the quote as a share of the open datacenter's list price, or 1 without a quote. All designs get this
 * discount.
 */
export const listPriceShareIn = ({ pricing: { money }, listPrice }: Baseline): number =>
  money.quote > 0 && listPrice > 0 ? money.quote / listPrice : 1;

const nothingBut = (design: Design, outside: number): Design => ({
  ...withPools(design, []),
  arrays: [],
  outside,
});

/** Returns a design's bill. Without `owned`, everything is bought. */
const billOf = (
  billed: Omit<BilledDesign, 'clusters'>,
  owned: Design | undefined,
  baseline: Baseline,
): Bill => {
  const { design, stays } = billed;
  const input = billInputOf(billed, owned ?? nothingBut(design, 0), baseline);
  const convertsVsan = !stays && !input.isRebuilt && input.reused.hosts.length > 0;
  const once = [
    hostsLine(input),
    convertsVsan ? withPoolDrives(storageLine(input), design, baseline) : storageLine(input),
    networkLine(baseline.imported ? withAdaptersOnly(input) : input),
    ...(owned ? ownersLicenses(input, baseline) : [licenseLine(input, [])]),
    setupLine(input),
    retiringLine(input),
  ];
  const [listed, share] = [purchaseTotalOf(once), listPriceShareIn(baseline)];
  // Support is based on the discounted price, rounded as the design's own quote would be. An owner's support stays at
  // list price.
  const supported = owned || share === 1 ? 1 : Math.round(share * listed) / listed;
  const lines = [
    ...atShare(once, share),
    ...upkeepLines(baseline.imported ? withoutOwnedArrays(input) : design, input, supported),
    ...(stays ? [subscriptionLine(design, input.isRebuilt, baseline)] : []),
  ];
  return { ...totalOf(lines, input.money.termYears), listed };
};

/** Returns a design's bill with everything bought new, without an import's breakdown by cluster. */
export const billAsNew = (design: Design, baseline: Baseline): Bill =>
  billOf({ design, source: { kind: 'open' }, stays: false }, undefined, baseline);

/** Reduces a design to some hosts and their machines, without storage, switches, servers and sites. */
const alone = (design: Design, pools: readonly HostPool[]): Design => ({
  ...withPools(
    design,
    pools.map((pool) => ({
      ...pool,
      hosts: pool.hosts.map((host) => ({
        ...host,
        localMB: host.localMB ?? null,
        ports: host.ports.map(({ use }) => ({ use, switch: null })),
      })),
    })),
  ),
  arrays: [],
  sites: 1,
  outside: 0,
});

/**
 * Returns the bill with a total for each imported cluster. Proposed hosts may form other clusters, so they get no
 * breakdown.
 */
const withClusters = (billed: BilledDesign, owned: Design | undefined, baseline: Baseline): Bill => {
  const [bill, names] = [billOf(billed, owned, baseline), [...new Set(baseline.clusterOf.values())]];
  if (names.length < 2 || baseline.isProposed) return bill;
  const poolsOf = billed.clusters(billed.design);
  const clusters = names.map((name) => {
    const design = alone(billed.design, poolsOf.get(name) ?? []);
    const had = owned?.pools.filter((pool) => (pool.name ?? '') === name);
    const { total } = billOf({ ...billed, design }, had && alone(owned!, had), baseline);
    return {
      name: rowName(name),
      machines: design.workloads.length,
      hosts: hostSizesOf(design).length,
      total,
    };
  });
  return { ...bill, byCluster: { clusters, shared: bill.total - sumOf(clusters, ({ total }) => total) } };
};

/**
 * Returns the owner's current yearly costs, and the extra cost if licenses are tied to their hosts. An import does not
 * show these.
 */
const besideToday = (billed: BilledDesign, baseline: Baseline): Partial<Bill> => {
  const { owned, pricing, isOutdated } = baseline;
  const [input, today] = [billInputOf(billed, owned, baseline), totalOf(upkeepLines(owned, pricing), 1)];
  const { pools } = withAssumedEditions(owned);
  const tied = tiedTo(
    input.reused,
    pools.map((it) => ({ ...it, licensedAs: it.hosts.length })),
  );
  const more = isOutdated ? 0 : licenseLine(input, tied).now - licenseLine(input, pools).now;
  return {
    perYearToday: today.perYear,
    linesToday: today.lines,
    ifTied: Math.round(listPriceShareIn(baseline) * more),
  };
};

/**
 * Returns what the owner has yet to pay for a planned change, less the Windows upgrade, which each design bills
 * separately.
 */
const stillDueIn = (billed: BilledDesign, baseline: Baseline): number => {
  const { pricing, owned, isOutdated, imported } = baseline;
  const { stillDue } = pricing.money;
  if (stillDue === 0 || !isOutdated || imported) return stillDue;
  const upgrade = upgradeLine(billInputOf({ ...billed, design: owned }, owned, baseline));
  return stillDue - atShare([upgrade], listPriceShareIn(baseline))[0].now;
};

export const ownersBill = (billed: BilledDesign, baseline: Baseline): Bill => {
  const { owned, imported } = baseline;
  const real = baseline.isProposed ? nothingBut(owned, owned.outside) : withVmwareHosts(owned, baseline);
  const bill = { ...withClusters(billed, real, baseline), ...(!imported && besideToday(billed, baseline)) };
  return withStillDue(bill, stillDueIn(billed, baseline));
};

export const billsOf = (billed: BilledDesign, baseline: Baseline): DesignCandidate['bills'] => ({
  bought: withClusters(billed, undefined, baseline),
  owned: ownersBill(billed, baseline),
});
