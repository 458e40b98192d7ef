/** The lines of a design's hardware, licenses, work and upkeep, less what is owned. */
import {
  type Design,
  type HostPool,
  singlesOf,
} from '../../../simulation/domain/business-figures/designs.ts';
import { type Baseline, rowName } from './baseline.ts';
import { type BillInput, reusedBy, hostSizesOf, formerOf } from './bill-input.ts';
import { designPriceOf } from '../../../simulation/domain/business-figures/design-price.ts';
import { PRICE_LISTS } from '../../../simulation/domain/business-figures/price-lists.ts';
import { type BillLine, billLineOf, workItem, atShare, type Bill, billOf } from '../model/bill.ts';
import { licensesToOrder, withAssumedEditions } from '../model/licenses.ts';
import { withTypedPrices } from '../model/entries.ts';
import { hostsLine, storageLine, networkLine } from './hardware-lines.ts';
import { withPoolDrives } from './vsan-drives.ts';
import { withAdaptersOnly } from './second-path.ts';
import { setupLine, retiringLine, upkeepLines } from './work-lines.ts';
import { subscriptionLine } from './vmware.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';

/** `stays`: it has hosts on VMware. `isRebuilt`: see `BillInput`. */
export type BilledDesign = { design: Design; stays: boolean; isRebuilt: boolean };

/** Our assumption: migrating a machine without converting it takes this share of the work. */
const UNCONVERTED = 1 / 4;

const withPools = (design: Design, pools: HostPool[]): Design => ({
  ...design,
  pools,
  workloads: pools.flatMap(({ workloads }) => workloads),
});

export const nothingBut = (design: Design, outside: number): Design => ({
  ...withPools(design, []),
  arrays: [],
  sites: 1,
  ownSites: [],
  outside,
});

const billInputOf = (
  { design, stays, isRebuilt }: BilledDesign,
  owned: Design,
  { pricing }: Baseline,
): BillInput => {
  const { basis, money: listed } = pricing;
  // The vSphere subscription has its own line.
  const money = stays ? { ...listed, vsphereToday: 0, hoursPerVm: UNCONVERTED * listed.hoursPerVm } : listed;
  const price = designPriceOf(design, PRICE_LISTS[basis.priceYear], money);
  return { design, owned, reused: reusedBy(design, owned), price, money, basis, isRebuilt };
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
  return billLineOf('licenses', items, label);
};

/** Returns the pools that stay licensed if licenses are tied to their hosts. */
const tiedTo = (kept: readonly string[], pools: readonly HostPool[]): HostPool[] =>
  pools
    .map((pool) => ({ ...pool, hosts: pool.hosts.filter(({ name }) => kept.includes(name!)) }))
    .filter(({ hosts }) => hosts.length > 0);

/** An upgrade of Windows buys all licenses again, and installing a server is as much work as adding a node. */
const upgradeLine = (input: BillInput): BillLine =>
  billLineOf('upgrade', [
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
    licenseLine(input, tiedTo(hosts, input.owned.pools)),
    billLineOf('upgrade', [workItem(upgraded.length * input.money.hoursPerNode, input.money, 'upgrading')]),
  ];
};

/** Returns the quote as a share of today's list price, or 1 without a quote. All options get this discount. */
export const listPriceShareIn = ({ pricing: { money }, listPrice }: Baseline): number =>
  money.quote > 0 && listPrice > 0 ? money.quote / listPrice : 1;

/** Gives lines the vendor's discount, and then the prices that the user has typed. */
export const atOwnPrices = (lines: readonly BillLine[], baseline: Baseline): BillLine[] =>
  lines.map((line) => withTypedPrices(atShare(line, listPriceShareIn(baseline)), baseline.unitPrices));

/** Notes the hardware on which support is paid, so that a price that is typed for it also counts once it is owned. */
const withCover = (line: BillLine, billed: BilledDesign, baseline: Baseline): BillLine => {
  if (line.key !== 'support' || line.items.length === 0) return line;
  const asNew = billInputOf(billed, nothingBut(billed.design, 0), baseline);
  const hardware = [hostsLine, storageLine, networkLine]
    .flatMap((lineFor) => atShare(lineFor(asNew), listPriceShareIn(baseline)).items)
    .flatMap(({ label, quantity, unitPrice, isWork }) => (isWork ? [] : { label, quantity, unitPrice }));
  const [first] = line.items;
  return { ...line, items: line.items.with(0, { ...first, covers: { quantity: first.quantity, hardware } }) };
};

/** Without `owned`, everything is bought. */
export const designBillOf = (billed: BilledDesign, owned: Design | undefined, baseline: Baseline): Bill => {
  const { design, stays } = billed;
  const input = billInputOf(billed, owned ?? nothingBut(design, 0), baseline);
  const moves = !stays && !input.isRebuilt && hostSizesOf(input.owned).some(({ isEsx }) => isEsx);
  const lines = [
    hostsLine(input),
    moves ? withPoolDrives(storageLine(input), design, baseline) : storageLine(input),
    networkLine(baseline.imported ? withAdaptersOnly(input) : input),
    ...(owned ? ownersLicenses(input, baseline) : [licenseLine(input, [])]),
    setupLine(input),
    retiringLine(input),
    // The support of hardware follows the price that was paid for it.
    ...upkeepLines(design, input, listPriceShareIn(baseline)).map((line) =>
      withCover(line, billed, baseline),
    ),
    ...(stays ? [subscriptionLine(design, input.isRebuilt, baseline)] : []),
  ];
  return billOf(atOwnPrices(lines, baseline), input.money.termYears);
};

/** Returns the bill of a design's hosts and storage on Hyper-V, with everything bought new. */
export const billAsNew = (design: Design, baseline: Baseline): Bill =>
  designBillOf({ design, stays: false, isRebuilt: true }, undefined, baseline);

/** Reduces a design to some hosts and their machines, without storage, switches, servers and sites. */
const alone = (design: Design, pools: readonly HostPool[]): Design =>
  withPools(
    nothingBut(design, 0),
    pools.map((pool) => ({
      ...pool,
      hosts: pool.hosts.map((host) => ({
        ...host,
        localMB: host.localMB ?? null,
        ports: host.ports.map(({ use }) => ({ use, switch: null })),
      })),
    })),
  );

/** Returns the part of a total that each imported cluster has. Proposed hosts may form other clusters, so they get none. */
export const clusterTotalsOf = (billed: BilledDesign, { vms }: World, baseline: Baseline) => {
  const { owned, clusterOf } = baseline;
  const names = [...new Set(clusterOf.values())];
  if (names.length < 2 || baseline.isProposed) return null;
  const poolsOf = Map.groupBy(billed.design.pools, ({ workloads }) => {
    const own = workloads.map(({ id }) => clusterOf.get(vms[id].name));
    // Machines of single hosts, whose cluster name is empty, may have joined a cluster.
    return own.find(Boolean) ?? own.at(0);
  });
  return names.map((name) => {
    const design = alone(billed.design, poolsOf.get(name) ?? []);
    const had =
      owned &&
      alone(
        owned,
        owned.pools.filter((pool) => (pool.name ?? '') === name),
      );
    const { total } = designBillOf({ ...billed, design }, had, baseline);
    return {
      name: rowName(name),
      machines: design.workloads.length,
      hosts: hostSizesOf(design).length,
      total,
    };
  });
};
