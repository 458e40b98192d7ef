/** What the comparison of designs takes for granted, for the page and the Report. */
import { formatCount, formatPercent, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { devicesOf, type Design, type DesignArray } from './designs.ts';
import type { Money } from './money.ts';
import type { CostPlan } from './plan.ts';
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
    priceYear === 2025 ? ' Hosts are taken to have two processors, and two threads on each core.' : '';
  return `Prices are US list prices of ${priceYear} before tax${rate}, except for your own figures.${kept}${cores}`;
};

const restartsText = ({ updatesPerYear, restartsPerYear, restartMinutes }: Money): string =>
  `Hosts and servers restart together, ${formatQuantity(Math.max(updatesPerYear, restartsPerYear), 'time')} a year for ${restartMinutes} min, ${restartsPerYear > 0 ? `${restartsPerYear} of them at any hour and the rest ` : ''}in the cheapest hour of the week. A cluster moves its virtual machines first: live, or with two pauses of 35 s.`;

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
    `Each kind of failure is played on each design with its mean repair time, and weighed by its rate. Failures come one at a time.${hosts > mostHosts ? ` About ${mostHosts} of the ${formatCount(hosts)} hosts stand for the rest.` : ''}`,
    'Every design has a four-hour repair contract. A computer that loses its local disks is restored from a backup; the work since that backup is not priced.',
    restartsText(money),
    open.sites > 1 &&
      `Where the cluster does not take over a lost site itself, an administrator does so after ${money.siteDecisionMinutes} min, but only with synchronous copies. Failures of the line between the sites are left out.`,
    disks > 0 &&
      `Of the ${formatCount(disks)} disks in arrays, about ${diskFailuresPerYear(devices).toFixed(2)} fail a year. RAID is taken to cover them.`,
    pools.length > 0 &&
      'Storage Spaces Direct is priced as its drives, at the price of flash, and the Datacenter edition. Its copies cover one failed drive; failures that overlap count only in the simulated years. The other clusters have an array of the same usable size.',
    'Applications, their licenses, and about 3.5 h a year of faults in software and its operation are the same in every design, and are left out.',
  ].filter((text) => text !== false);
};
