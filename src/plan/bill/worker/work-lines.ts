/** The bill lines for setting up a design, retiring unused hardware, and upkeep. */
import {
  electricityOf,
  hasNextDayRepair,
  ON_CALL,
  onCallPay,
  designPriceOf,
  type Pricing,
  type Price,
} from '../../../simulation/domain/business-figures/design-price.ts';
import {
  type Design,
  devicesOf,
  type HostPool,
  singlesOf,
} from '../../../simulation/domain/business-figures/designs.ts';
import { PRICE_LISTS } from '../../../simulation/domain/business-figures/price-lists.ts';
import { item, workItem, billLineOf, type BillLine, type BillItem } from '../model/bill.ts';
import { formatPercent } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { type BillInput, formerOf, hostSizesOf, isOnOwnDisks, isStretched } from './bill-input.ts';
import type { Money } from '../../../simulation/domain/business-figures/money.ts';

/**
 * Returns the owned cluster or host that `pool` continues, on the same platform and storage. Its machines need not
 * move.
 */
const continuedBy = (pool: HostPool, input: BillInput): HostPool | undefined => {
  const { reused, isRebuilt } = input;
  const was = pool.hosts.map((host) => formerOf(host, input)).find(Boolean);
  if (
    was?.pool.isCluster !== pool.isCluster ||
    was.host.isEsx !== pool.hosts[0].isEsx ||
    was.pool.needsDatacenter !== pool.needsDatacenter
  )
    return undefined;
  // Shrinking a storage pool recreates its volumes, so the machines must move.
  const hasStorage = pool.needsDatacenter
    ? reused.hasDrives && pool.hosts.length >= was.pool.hosts.length
    : pool.isCluster
      ? reused.arrays.length > 0 || devicesOf(input.owned).length === 0
      : isOnOwnDisks(was) === isOnOwnDisks({ host: pool.hosts[0], pool });
  return hasStorage || !isRebuilt ? was.pool : undefined;
};

export const clusterHours = (nodes: number, money: BillInput['money']): number =>
  money.hoursPerCluster + Math.max(0, nodes - 2) * money.hoursPerNode;

/**
 * Returns the line for setup and migration. Moving an owned host is as much work as adding a node, and setting up
 * replication as much as a two-node cluster.
 */
export const setupLine = (input: BillInput): BillLine => {
  const { design, owned, money } = input;
  const pairs = design.pools.map((pool) => ({ pool, was: continuedBy(pool, input) }));
  const machines = sumOf(pairs, ({ pool, was }) =>
    Math.max(0, pool.workloads.length - (was?.workloads.length ?? 0)),
  );
  const hours = sumOf(pairs, ({ pool: { hosts, isCluster, replicas }, was }) => {
    const isFormed = isCluster && (!was || (isStretched(design) && !isStretched(owned)));
    const joining = hosts.filter(
      (host) => !was?.hosts.some(({ name }) => name === host.name) && (isCluster || formerOf(host, input)),
    );
    return (
      (replicas && !was?.replicas ? clusterHours(2, money) : 0) +
      (isFormed ? clusterHours(hosts.length, money) : joining.length * money.hoursPerNode)
    );
  });
  const migration = item(
    `Migration of a machine, ${money.hoursPerVm} h`,
    money.hoursPerVm * money.projectHour,
    machines,
  );
  return billLineOf(
    'setup',
    [workItem(hours, money, 'setup'), migration],
    machines > 0 ? undefined : 'Setup',
  );
};

/** The assumed notice period for the lease of a site and its link. */
const NOTICE_MONTHS = 3;

const rentedSitesOf = ({ sites, ownSites = [] }: Design): number => Math.max(0, sites - ownSites.length - 1);

/**
 * Returns the line for retiring hardware. We assume that removing a host or array is as much work as adding a node, and
 * clearing a site as setting up a cluster.
 */
export const retiringLine = ({ design, owned, reused, money }: BillInput): BillLine => {
  const devices =
    hostSizesOf(owned).length - reused.hosts.length + devicesOf(owned).length - reused.arrays.length;
  const sites = Math.max(0, rentedSitesOf(owned) - rentedSitesOf(design));
  return billLineOf('retiring', [
    workItem(devices * money.hoursPerNode + sites * money.hoursPerCluster, money, 'retiring hardware'),
    item('Month of notice for a site', money.sitePerYear / 12, sites * NOTICE_MONTHS),
  ]);
};

/** Servers get the cheaper next-day contract if their repair time allows it. Arrays and switches keep the four-hour contract. */
const supportItems = ({ hardware, computers }: Price, money: Money, share: number): BillItem[] => {
  const nextDay = hasNextDayRepair(money) ? computers : 0;
  const per = 'per 1,000 that the hardware costs';
  return [
    item(`Four-hour support, ${per}`, 10 * money.supportPercent, (share * (hardware - nextDay)) / 1_000),
    item(`Next-day support, ${per}`, 10 * money.nextDaySupportPercent, (share * nextDay) / 1_000),
  ];
};

/**
 * Returns the yearly costs. `share`: the fraction of the hardware's list price on which support is based.
 * Administration of machines is the same in every design, and left out.
 */
export const upkeepLines = (design: Design, { money, basis }: Pricing, share = 1): BillLine[] => {
  const price = designPriceOf(design, PRICE_LISTS[basis.priceYear], money);
  const { computers, machines, rackUnits, watts } = price.parts;
  const [ofServer, ofMachine] = [money.serversPerAdministrator, money.vmsPerAdministrator].map(
    (it) => money.administrator / it,
  );
  // A physical server is a machine, too.
  const physical = singlesOf(design).length > 0 ? machines : 0;
  return [
    billLineOf('support', supportItems(price, money, share)),
    billLineOf('running', [
      { ...item('Administration of a server', ofServer, computers - physical), isStaff: true },
      { ...item('Administration of a single server', ofServer - ofMachine, physical), isStaff: true },
      item('Rack unit', money.rackUnit, rackUnits),
      item('Power with cooling, per kW', electricityOf(1_000, money), watts / 1_000),
    ]),
    billLineOf('site', [
      item('Further site with its link', money.sitePerYear, rentedSitesOf(design)),
      ...(design.ownSites ?? []).map((name) => item(`Rack and power in ${name}`, money.roomPerYear)),
    ]),
    billLineOf('onCall', [
      item(`On-call pay, ${formatPercent(ON_CALL)} of a salary`, onCallPay(design, money)),
    ]),
  ];
};
