/** The bill lines for setting up a design, retiring unused hardware, and upkeep. */
import {
  electricityOf,
  hasNextDayRepair,
  ON_CALL,
  onCallPay,
  designPriceOf,
  type Pricing,
} from '../../../../simulation/domain/business-figures/design-price.ts';
import {
  type Design,
  devicesOf,
  type HostPool,
} from '../../../../simulation/domain/business-figures/designs.ts';
import { PRICE_LISTS } from '../../../../simulation/domain/business-figures/price-lists.ts';
import { amountOf, countedItems, item, workItem } from '../../model/bill-items.ts';
import type { BillItem, BillLine } from '../../model/table.ts';
import { formatPercent } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import {
  type BillInput,
  formerOf,
  hostSizesOf,
  isOnOwnDisks,
  isStretched,
  billLineOf,
} from './bill-input.ts';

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
    ? reused.drives > 0 && pool.hosts.length >= was.pool.hosts.length
    : pool.isCluster
      ? reused.arrays > 0
      : isOnOwnDisks(was);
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
  return billLineOf('setup', machines > 0 ? 'Setup and migration' : 'Setup', [
    workItem(hours, money, 'setup'),
    {
      ...item(
        `Migration of a machine, ${money.hoursPerVm} h`,
        money.hoursPerVm * money.projectHour,
        machines,
      ),
      isMigration: true,
    },
  ]);
};

/** The assumed notice period for the lease of a site and its link. */
const NOTICE_MONTHS = 3;

/**
 * Returns the line for retiring hardware. We assume that removing a host or array is as much work as adding a node, and
 * clearing a site as setting up a cluster.
 */
export const retiringLine = ({ design, owned, reused, money }: BillInput): BillLine => {
  const [hosts, arrays] = [
    hostSizesOf(owned).length - reused.hosts.length,
    devicesOf(owned).length - reused.arrays,
  ];
  const sites = Math.max(0, owned.sites - design.sites);
  return billLineOf(
    'retiring',
    `Work to retire ${countedItems([hosts, 'host'], [arrays, 'array'], [sites, 'site'])}${sites > 0 ? `; ${NOTICE_MONTHS} months’ notice` : ''}`,
    [
      workItem(
        (hosts + arrays) * money.hoursPerNode + sites * money.hoursPerCluster,
        money,
        'retiring hardware',
      ),
      item('Month of notice for a site', money.sitePerYear / 12, sites * NOTICE_MONTHS),
    ],
  );
};

export const yearlyLine = (key: BillLine['key'], label: string, ...items: BillItem[]): BillLine => ({
  key,
  label,
  now: 0,
  perYear: Math.round(sumOf(items, amountOf)),
  items,
});

/**
 * Returns the yearly costs. `share`: the fraction of the hardware's list price on which support is based.
 * Administration and backup of machines are the same in every design, and left out.
 */
export const upkeepLines = (design: Design, { money, basis }: Pricing, share = 1): BillLine[] => {
  const { hardware, computers, runningPerYear, parts } = designPriceOf(
    design,
    PRICE_LISTS[basis.priceYear],
    money,
  );
  const [paid, isNextDay] = [Math.round(share * hardware), hasNextDayRepair(money)];
  // Servers get the cheaper next-day contract if their repair time allows it. Arrays and switches keep the four-hour
  // contract.
  const saved = isNextDay ? share * computers * (money.supportPercent - money.nextDaySupportPercent) : 0;
  const ofCopy = [
    yearlyLine(
      'site',
      `${design.sites > 2 ? 'Further sites' : 'Second site'}: room, switch, link`,
      item('Further site with its link', money.sitePerYear, design.sites - 1),
    ),
    yearlyLine(
      'onCall',
      'On-call pay',
      item(`On-call pay, ${formatPercent(ON_CALL)} of a salary`, onCallPay(design, money)),
    ),
  ];
  const running = yearlyLine(
    'running',
    'Administration, power and racks',
    {
      ...item(
        'Administration of a server',
        money.administrator / money.serversPerAdministrator,
        parts.computers,
      ),
      isStaff: true,
    },
    item('Rack unit', money.rackUnit, parts.rackUnits),
    item('Power, with cooling', electricityOf(parts.watts, money)),
  );
  const ofMachines = Math.round((money.administrator * parts.machines) / money.vmsPerAdministrator);
  return [
    yearlyLine(
      'support',
      `${isNextDay ? 'Next-day' : 'Four-hour'} hardware support`,
      item('Support', (paid * money.supportPercent - saved) / 100),
    ),
    { ...running, perYear: Math.round(runningPerYear) - ofMachines - sumOf(ofCopy, (it) => it.perYear) },
    ...ofCopy,
  ];
};
