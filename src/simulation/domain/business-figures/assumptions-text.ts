/** Lists the assumptions behind the averages, with the figures in use. The manual has the method. */
import { formatDuration, formatPercent, formatQuantity } from '../../../lib/format/format.ts';
import { MINUTE } from '../units.ts';
import { amountText } from './amount-text.ts';
import { hasNextDayRepair } from './design-price.ts';
import type { Money } from './money.ts';
import type { CostPlan } from './plan.ts';

const minutes = (count: number): string => formatDuration(count * MINUTE);

export const assumptionLinesOf = ({ basis, quoteShare }: CostPlan, money: Money): string[] =>
  [
    `Prices are US list prices of ${basis.priceYear} before tax, or our estimates of them, except for your own figures.`,
    quoteShare !== 1 &&
      `Your quote is ${formatPercent(quoteShare)} of the list price. Hardware and licenses of the other designs are priced at the same share.`,
    'Each kind of failure is played on each design with its mean repair time, and weighted by its rate. Failures come one at a time.',
    'The other designs are sized and priced like the suggestions of Options.',
    `Support with a four-hour contract costs ${money.supportPercent} % of the hardware a year.${hasNextDayRepair(money) ? ` Servers are repaired on the next business day, for ${money.nextDaySupportPercent} %.` : ''}`,
    `A destroyed site is replaced in ${minutes(money.siteDestroyedMinutes)}, and local disks in ${minutes(money.localDisksMinutes)}. Machines without a replica are then restored from a backup store, and lose half its interval on average. An hour of lost data costs ${money.lostDataPercent} % of an hour of downtime.`,
    money.leavingPercent * money.customersValue > 0 &&
      `Once sales have stopped for ${money.patienceHours} h, ${money.leavingPercent} % of the customers leave for each further day. All customers are worth ${amountText(money.customersValue, money.currency)}.`,
    `An administrator fails over to copies ${minutes(money.siteDecisionMinutes)} after a site or an array is lost, and ${minutes(money.standbyMinutes)} after a host without a cluster is. A standby gets a copy every ${minutes(money.standbyCopyMinutes)}; from 2012 R2, in the nearest cycle of Hyper-V Replica.`,
    `Hosts and single servers restart ${formatQuantity(Math.max(money.updatesPerYear, money.restartsPerYear), 'time')} a year for ${money.restartMinutes} min. A cluster moves its virtual machines first.`,
    'Applications, their faults, and the administration of the machines are the same in every design, and are left out.',
  ].filter((text) => text !== false);
