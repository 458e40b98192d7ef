/** The cost of downtime: lost work, the margin of lost sales, and fixed amounts per hour. See docs/prices.md. */
import { localMs } from '../load/curves.ts';
import { HOUR, type SimMs } from '../units.ts';
import type { CompanySettings, Money } from './money.ts';
import { SHOP_CURVE as SHOP, workWeekOf } from './work-week.ts';

/** Hours on each curve. For a rate, they are the values of the curves. */
type Hours = { office: number; shop: number; flat: number };

/**
 * The value that depends on a service or virtual machine: shares of all work and all sales, and a fixed amount per
 * hour. `stated`: the cost of a working hour that the user has given in place of the shares, by the curve that it follows.
 */
export type Exposure = { work: number; sales: number; perHour: number; stated?: Hours };

export const isCostly = ({ work, sales, perHour, stated }: Exposure): boolean =>
  work + sales + perHour > 0 || stated !== undefined;

/** An interval in which an exposure is lost. Losses with the same `name` do not overlap. */
export type LossInterval = Exposure & { name: string; from: SimMs; to: SimMs };

/** `fixed`: penalties, and the hourly amounts of virtual machines. */
export type Cost = { total: number; work: number; sales: number; fixed: number };

export const WEEK_HOURS = 168;

const sumOfHours = (a: Hours, b: Hours): Hours => ({
  office: a.office + b.office,
  shop: a.shop + b.shop,
  flat: a.flat + b.flat,
});

/** Shares are combined as a product, so that no person loses the same hour twice. */
export const combineExposures = (exposures: Iterable<Exposure>): Exposure => {
  let [work, sales, perHour] = [1, 1, 0];
  let stated: Hours | undefined;
  for (const exposure of exposures) {
    work *= 1 - exposure.work;
    sales *= 1 - exposure.sales;
    perHour += exposure.perHour;
    if (exposure.stated) stated = stated ? sumOfHours(stated, exposure.stated) : exposure.stated;
  }
  return { work: 1 - work, sales: 1 - sales, perHour, ...(stated && { stated }) };
};

/** Returns the share of all work that is lost with an exposure. */
export const workLost = ({ work }: Exposure, { dependence }: Money): number =>
  dependence ? Math.min(work, dependence.max) * dependence.factor : work;

const NOT_STATED: Hours = { office: 0, shop: 0, flat: 0 };

const priced = (money: Money, exposure: Exposure, hours: Hours): Cost => {
  const { peak, working } = workWeekOf(money);
  const [{ stated = NOT_STATED }, { statedScale = 1 }] = [exposure, money];
  const statedOn = (curve: keyof Hours) => (statedScale * stated[curve] * hours[curve]) / working[curve];
  const wages = (money.employees * money.hourOfWork * workLost(exposure, money) * hours.office) / peak;
  const margin = (money.customersLostPercent / 100) * (money.marginPercent / 100);
  const work = wages + statedOn('office');
  const sales = (money.salesPerDay / 24) * margin * exposure.sales * hours.shop + statedOn('shop');
  const fixed = (exposure.perHour + money.penaltyPerHour * exposure.sales) * hours.flat + statedOn('flat');
  return { total: work + sales + fixed, work, sales, fixed };
};

const curvesAt = (local: SimMs, money: Money): Hours => ({
  office: workWeekOf(money).office.at(local),
  shop: SHOP.at(local),
  flat: 1,
});

/** Returns the hourly cost of losing these exposures at a time. `startsAt`: the local date and time at 0. */
export const rateAt = (exposures: Iterable<Exposure>, money: Money, startsAt: string, at: SimMs): number =>
  priced(money, combineExposures(exposures), curvesAt(localMs(startsAt) + at, money)).total;

const averageHours = (money: CompanySettings, flat = 1): Hours => ({
  office: flat * workWeekOf(money).office.average,
  shop: flat * SHOP.average,
  flat,
});

/** Returns the hourly cost of losing these exposures, averaged over a week. */
export const averageCost = (exposures: Iterable<Exposure>, money: Money): Cost =>
  priced(money, combineExposures(exposures), averageHours(money));

/** Returns the cost of losing these exposures for a working hour, which is the average hour of a working day. */
export const workingCost = (exposures: Iterable<Exposure>, money: Money): Cost =>
  priced(money, combineExposures(exposures), workWeekOf(money).working);

/** Returns the working hours in an outage that begins on a Tuesday at the start of work. */
export const workingHoursIn = (ms: SimMs, company?: CompanySettings): number => {
  const { workingHours, day } = workWeekOf(company);
  return workingHours(day.from, day.from + ms);
};

/** Returns the cost of the average night or weekend hour, as a share of a working hour. It is printed in whole percent. */
export const offHourShare = (exposures: readonly Exposure[], money: Money): number => {
  const week = (WEEK_HOURS * averageCost(exposures, money).total) / workingCost(exposures, money).total;
  const working = workWeekOf(money).hoursPerWeek;
  if (working === WEEK_HOURS) return 0;
  return Math.round((100 * (week - working)) / (WEEK_HOURS - working)) / 100 || 0;
};

/** Returns the cost of losing these exposures in the cheapest hour of the week. */
export const quietestCost = (exposures: Iterable<Exposure>, money: Money): number => {
  const exposure = combineExposures(exposures);
  const costAt = (at: SimMs) => priced(money, exposure, curvesAt(at, money));
  return Math.min(...Array.from({ length: WEEK_HOURS }, (_, hour) => costAt(hour * HOUR).total));
};

/** Returns the cost of an interval of the week, given the cost of an average hour. */
export const costBetween = ({ work, sales, fixed }: Cost, from: SimMs, to: SimMs, money: Money): number => {
  const { office } = workWeekOf(money);
  return (
    (work * office.hours(from, to)) / office.average +
    (sales * SHOP.hours(from, to)) / SHOP.average +
    (fixed * (to - from)) / HOUR
  );
};

/** Returns the share of employees who work, and of a weekday's sales that are made, in a kind of hour. */
export const activityIn = (kind: 'average' | 'working', company?: CompanySettings) => {
  const { peak, working } = workWeekOf(company);
  const { office, shop } = kind === 'working' ? working : averageHours(company ?? {});
  return { atWork: office / peak, ofDailySales: shop / 24 };
};

/** Splits time wherever a loss begins or ends, and yields each segment with the losses that cover it. */
function* segmentsOf(losses: readonly LossInterval[], money: Money, startsAt: string) {
  const [start, { office }] = [localMs(startsAt), workWeekOf(money)];
  const edges = losses
    .filter((loss) => loss.to > loss.from && isCostly(loss))
    .flatMap((loss) => [loss.from, loss.to].map((at) => ({ at, loss })))
    .sort((a, b) => a.at - b.at);
  const open = new Set<LossInterval>();
  for (const [i, { at, loss }] of edges.entries()) {
    if (!open.delete(loss)) open.add(loss);
    if (open.size === 0 || edges[i + 1].at === at) continue;
    const [from, to] = [start + at, start + edges[i + 1].at];
    const hours = { office: office.hours(from, to), shop: SHOP.hours(from, to), flat: (to - from) / HOUR };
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
  for (const { open, hours } of segmentsOf(losses, money, startsAt)) {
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
  summed(losses, money, startsAt, ({ flat }) => averageHours(money, flat));

/** Splits the total of `costOf` by the names of the losses, in proportion to what each would have cost alone. */
export const costByName = (
  losses: readonly LossInterval[],
  money: Money,
  startsAt: string,
): Map<string, number> => {
  const sums = new Map<string, number>();
  for (const { open, hours } of segmentsOf(losses, money, startsAt)) {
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
