/** The cost of downtime: lost work, the margin of lost sales, and fixed amounts per hour. See docs/outage-cost.md. */
import { CURVES, localMs } from '../load/curves.ts';
import { DAY, HOUR, type SimMs } from '../units.ts';
import { weeklyCurve } from './curve-hours.ts';
import type { Money } from './money.ts';

/**
 * The value that depends on a service or virtual machine: shares of all work and all sales, and a fixed amount per
 * hour.
 */
export type Exposure = { work: number; sales: number; perHour: number };

/** An interval in which an exposure is lost. Losses with the same `name` do not overlap. */
export type LossInterval = Exposure & { name: string; from: SimMs; to: SimMs };

/** `fixed`: penalties, and the hourly amounts of virtual machines. */
export type Cost = { total: number; work: number; sales: number; fixed: number };

export const WEEK_HOURS = 168;

const OFFICE = weeklyCurve('office');
const SHOP = weeklyCurve('shop');

/** Hours on each curve. For a rate, they are the values of the curves. */
type Hours = { office: number; shop: number; flat: number };

/** Shares are combined as a product, so that no person loses the same hour twice. */
export const combineExposures = (exposures: Iterable<Exposure>): Exposure => {
  let [work, sales, perHour] = [1, 1, 0];
  for (const exposure of exposures) {
    work *= 1 - exposure.work;
    sales *= 1 - exposure.sales;
    perHour += exposure.perHour;
  }
  return { work: 1 - work, sales: 1 - sales, perHour };
};

/** Returns the share of all work that is lost with an exposure. */
export const workLost = ({ work }: Exposure, { dependence }: Money): number =>
  dependence ? Math.min(work, dependence.max) * dependence.factor : work;

const priced = (money: Money, exposure: Exposure, { office, shop, flat }: Hours): Cost => {
  const work = (money.employees * money.hourOfWork * workLost(exposure, money) * office) / CURVES.office.peak;
  const margin = (money.customersLostPercent / 100) * (money.marginPercent / 100);
  const sales = (money.salesPerDay / 24) * margin * exposure.sales * shop;
  const fixed = (exposure.perHour + money.penaltyPerHour * exposure.sales) * flat;
  return { total: work + sales + fixed, work, sales, fixed };
};

/** Returns the hourly cost of losing these exposures at a time. `startsAt`: the local date and time at 0. */
export const rateAt = (exposures: Iterable<Exposure>, money: Money, startsAt: string, at: SimMs): number => {
  const local = localMs(startsAt) + at;
  return priced(money, combineExposures(exposures), {
    office: OFFICE.at(local),
    shop: SHOP.at(local),
    flat: 1,
  }).total;
};

/** Returns the hourly cost of losing these exposures, averaged over a week. */
export const averageCost = (exposures: Iterable<Exposure>, money: Money): Cost =>
  priced(money, combineExposures(exposures), { office: OFFICE.average, shop: SHOP.average, flat: 1 });

/** A working day lasts from 08:30 to 17:30, and a working hour is its average hour. */
export const WORKING_DAY_HOURS = 9;

// Returns a curve's average over the working day. Time 0 is a Thursday.
const inWorkingHour = (curve: typeof OFFICE): number =>
  curve.hours(8.5 * HOUR, (8.5 + WORKING_DAY_HOURS) * HOUR) / WORKING_DAY_HOURS;
const WORKING = { office: inWorkingHour(OFFICE), shop: inWorkingHour(SHOP), flat: 1 };

/** Returns the cost of losing these exposures for a working hour. */
export const workingCost = (exposures: Iterable<Exposure>, money: Money): Cost =>
  priced(money, combineExposures(exposures), WORKING);

/** Returns the working hours in an outage that begins on a Tuesday at the start of work. */
export const workingHoursIn = (ms: SimMs): number => {
  let hours = 0;
  for (let day = 0; day * DAY < ms; day += 1)
    if ((day + 1) % 7 < 5) hours += Math.min(WORKING_DAY_HOURS, (ms - day * DAY) / HOUR);
  return hours;
};

/** Returns the cost of the average night or weekend hour, as a share of a working hour. It is printed in whole percent. */
export const offHourShare = (exposures: readonly Exposure[], money: Money): number => {
  const week = (WEEK_HOURS * averageCost(exposures, money).total) / workingCost(exposures, money).total;
  const working = 5 * WORKING_DAY_HOURS;
  return Math.round((100 * (week - working)) / (WEEK_HOURS - working)) / 100 || 0;
};

/** Returns the cost of losing these exposures in the cheapest hour of the week. */
export const quietestCost = (exposures: Iterable<Exposure>, money: Money): number => {
  const exposure = combineExposures(exposures);
  const costAt = (at: SimMs) =>
    priced(money, exposure, { office: OFFICE.at(at), shop: SHOP.at(at), flat: 1 });
  return Math.min(...Array.from({ length: WEEK_HOURS }, (_, hour) => costAt(hour * HOUR).total));
};

/** Returns the cost of an interval of the week, given the cost of an average hour. */
export const costBetween = ({ work, sales, fixed }: Cost, from: SimMs, to: SimMs): number =>
  (work * OFFICE.hours(from, to)) / OFFICE.average +
  (sales * SHOP.hours(from, to)) / SHOP.average +
  (fixed * (to - from)) / HOUR;

/** In an average hour of the week: the share of employees who work, and of a weekday's sales that are made. */
export const AVERAGE_HOUR = { atWork: OFFICE.average / CURVES.office.peak, ofDailySales: SHOP.average / 24 };
export const WORKING_HOUR = { atWork: WORKING.office / CURVES.office.peak, ofDailySales: WORKING.shop / 24 };

/** Splits time wherever a loss begins or ends, and yields each segment with the losses that cover it. */
function* segmentsOf(losses: readonly LossInterval[], startsAt: string) {
  const start = localMs(startsAt);
  const edges = losses
    .filter(({ from, to, work, sales, perHour }) => to > from && work + sales + perHour > 0)
    .flatMap((loss) => [loss.from, loss.to].map((at) => ({ at, loss })))
    .sort((a, b) => a.at - b.at);
  const open = new Set<LossInterval>();
  for (const [i, { at, loss }] of edges.entries()) {
    if (!open.delete(loss)) open.add(loss);
    if (open.size === 0 || edges[i + 1].at === at) continue;
    const [from, to] = [start + at, start + edges[i + 1].at];
    const hours = { office: OFFICE.hours(from, to), shop: SHOP.hours(from, to), flat: (to - from) / HOUR };
    yield { open, hours };
  }
}

const summed = (
  losses: readonly LossInterval[],
  money: Money,
  startsAt: string,
  count: (hours: Hours) => Hours,
): Cost => {
  const sum: Cost = { total: 0, work: 0, sales: 0, fixed: 0 };
  for (const { open, hours } of segmentsOf(losses, startsAt)) {
    const cost = priced(money, combineExposures(open), count(hours));
    for (const part of ['total', 'work', 'sales', 'fixed'] as const) sum[part] += cost[part];
  }
  return sum;
};

/** The cost of losses, which may overlap and come in any order. */
export const costOf = (losses: readonly LossInterval[], money: Money, startsAt: string): Cost =>
  summed(losses, money, startsAt, (hours) => hours);

/** Like `costOf`, but averaged over all times of the week at which the losses could happen. */
export const averageCostOf = (losses: readonly LossInterval[], money: Money, startsAt: string): Cost =>
  summed(losses, money, startsAt, ({ flat }) => ({
    office: flat * OFFICE.average,
    shop: flat * SHOP.average,
    flat,
  }));

/** Splits the total of `costOf` by the names of the losses, in proportion to what each would have cost alone. */
export const costByName = (
  losses: readonly LossInterval[],
  money: Money,
  startsAt: string,
): Map<string, number> => {
  const sums = new Map<string, number>();
  for (const { open, hours } of segmentsOf(losses, startsAt)) {
    const alone = Array.from(open, (loss) => ({ name: loss.name, cost: priced(money, loss, hours).total }));
    const all = alone.reduce((sum, { cost }) => sum + cost, 0);
    const share = all === 0 ? 0 : priced(money, combineExposures(open), hours).total / all;
    for (const { name, cost } of alone) sums.set(name, (sums.get(name) ?? 0) + cost * share);
  }
  return sums;
};

/**
 * Returns the figures for the API's average hour. All services are down in it, so the `dependence` limit is dropped
 * unless the user has set one.
 */
export const forAverageHour = (money: Money): Money => {
  const { dependence, ...unlimited } = money;
  const isOwn = money.costOfWorkingHour > 0 || Math.abs((dependence?.factor ?? 1) - 1) > 1e-9;
  return isOwn ? money : unlimited;
};
