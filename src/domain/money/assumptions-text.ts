/** What the comparison of designs takes for granted, for the page and the Report. */
import { formatCount, formatDuration, formatPercent, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { MINUTE } from '../units.ts';
import { amountText } from './amount-text.ts';
import { devicesOf, type Design, type DesignArray } from './designs.ts';
import type { Money } from './money.ts';
import { hasNextDayRepair, type CostPlan } from './plan.ts';
import { RATES } from './rates.ts';

export const diskFailuresPerYear = (arrays: readonly Pick<DesignArray, 'disks' | 'isFlash'>[]): number =>
  sumOf(arrays, ({ disks, isFlash }) => disks * RATES[isFlash ? 'flashFails' : 'hardDiskFails'].perYear);

/** `isLater`: the datacenter runs a version for which the prices of 2025 are meant. `mostHosts`: how many are played. */
type Circumstances = { open: Design; money: Money; isLater: boolean; mostHosts: number };

const pricesText = ({ basis: { priceYear } }: CostPlan, { money, isLater }: Circumstances): string => {
  const { currency, exchangeRate } = money;
  const rate = currency === '$' && exchangeRate === 1 ? '' : `, at ${exchangeRate} ${currency} to the dollar`;
  const kept =
    isLater && priceYear === 2008
      ? ' That list stays in use because it has prices of your own; with its defaults restored, the list of 2025 applies.'
      : '';
  const cores =
    priceYear === 2025 ? ' We assume that hosts have two processors, and two threads on each core.' : '';
  const estimated = priceYear === 2025 ? ' Those of the hardware are our estimates.' : '';
  return `Prices are US list prices of ${priceYear} before tax${rate}, except for your own figures.${estimated}${kept}${cores}`;
};

const restartsText = ({ updatesPerYear, restartsPerYear, restartMinutes }: Money): string =>
  `Hosts and single servers restart together, ${formatQuantity(Math.max(updatesPerYear, restartsPerYear), 'time')} a year for ${restartMinutes} min, ${restartsPerYear > 0 ? `${restartsPerYear} of them at any hour and the rest ` : ''}in the cheapest hour of the week. A cluster moves its virtual machines first: live, or with two pauses of 35 s.`;

const hardwareText = ({ designs: [{ items, phrase }], currency }: CostPlan): string =>
  `Hardware of ${phrase}, before any quote: ${items.map(({ name, count, amount }) => `${name.toLowerCase()} (${formatCount(count)}) ${amountText(amount, currency)}`).join(', ')}. The switches of the office network are left out.`;

const supportText = (money: Money): string =>
  `Support with a four-hour contract costs ${money.supportPercent} % of the hardware a year.${hasNextDayRepair(money) ? ` Hosts and single servers are repaired on the next business day, for ${money.nextDaySupportPercent} %.` : ''}`;

const minutes = (count: number): string => formatDuration(count * MINUTE);

const lostDataText = (money: Money): string =>
  `A destroyed site is rebuilt in ${minutes(money.siteDestroyedMinutes)}; its hardware is assumed to be insured. If a site or local disks are destroyed, the data since the last copy or backup is lost. With only a backup, that is ${minutes(30 * money.backupHours)} on average. An hour of lost data costs ${money.lostDataPercent} % of an hour of downtime.`;

const replicasText = ({ siteDecisionMinutes, standbyMinutes }: Money): string =>
  `An administrator fails over to your replicas ${minutes(siteDecisionMinutes)} after a site or an array is lost, and ${minutes(standbyMinutes)} after a host without a cluster is. The work since the last copy counts as lost data. The planned failover home is not counted. Replicas are fully licensed, although Software Assurance may cover them.`;

export const assumptionsOf = (plan: CostPlan, circumstances: Circumstances): string[] => {
  const { open, money, mostHosts } = circumstances;
  const hosts = sumOf(open.pools, (pool) => pool.hosts.length);
  const devices = devicesOf(open);
  const pools = open.arrays.filter((array) => !devices.includes(array));
  const disks = sumOf(devices, (array) => array.disks);
  return [
    pricesText(plan, circumstances),
    plan.quoteShare !== 1 &&
      `Your quote is ${formatPercent(plan.quoteShare)} of the list price. Hardware and licenses of the other designs are priced at the same share.`,
    `Each kind of failure is played on each design with its mean repair time, and weighted by its rate. Failures come one at a time.${hosts > mostHosts ? ` About ${mostHosts} of the ${formatCount(hosts)} hosts stand for the rest.` : ''}`,
    hardwareText(plan),
    'The other designs are built from your kind of host, with your networks, and sized for your virtual machines. If you add a switch, they get it too, and their price and downtime change.',
    supportText(money),
    lostDataText(money),
    money.leavingPercent * money.customersValue > 0
      ? `Once sales have stopped for ${money.patienceHours} h, ${money.leavingPercent} % of the customers leave for each further day. All customers are worth ${amountText(money.customersValue, money.currency)}.`
      : 'Customers who leave after a long outage are not counted.',
    `A standby host gets a copy every ${minutes(money.standbyCopyMinutes)}, and is started by hand after ${minutes(money.standbyMinutes)} if that costs less than waiting for the repair.`,
    plan.designs.some(({ key }) => key === 'replica') &&
      `A host with a replica has its standby in a second site, which takes over ${minutes(money.siteDecisionMinutes)} after the first site is lost.`,
    open.pools.some(({ replicas }) => replicas) && replicasText(money),
    restartsText(money),
    open.sites > 1 &&
      `Where the cluster does not take over a lost site itself, an administrator does so after ${money.siteDecisionMinutes} min. The work that the copies lack counts as lost data. Failures of the link between the sites are left out.`,
    disks > 0 &&
      `Of the ${formatCount(disks)} disks in arrays, about ${diskFailuresPerYear(devices).toFixed(2)} fail a year. We assume that RAID covers them.`,
    pools.length > 0 &&
      'Storage Spaces Direct is priced as its drives, at the price of flash, and the Datacenter edition. Its copies cover one failed drive; failures that overlap count only in the simulated years. The clusters with an array have one of the same usable size.',
    'Applications, their licenses, and about 3.5 h a year of faults in software and its operation are the same in every design, and are left out.',
  ].filter((text) => text !== false);
};
