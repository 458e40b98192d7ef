/** Compares designs over the term, downtime included, and finds out whether a cluster pays. */
import type { WorkingHours } from './working-hours.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../units.ts';
import { coreLicenses, licensedPlatformOf, PLATFORMS } from './core-licenses.ts';
import {
  forAverageHour,
  activityIn,
  averageCost,
  combineExposures,
  quietestCost,
  workingCost,
  workLost,
  type Exposure,
} from './cost.ts';
import { atLeastOnce, downtimeOf, type FailureImpact } from './design-downtime.ts';
import type { PriceItem } from './design-price.ts';
import {
  asLicensed,
  type Design,
  type DesignKey,
  type DesignName,
  type DesignShape,
  type DesignWorkload,
} from './designs.ts';
import type { PriceBasis, HourOrigin, Money } from './money.ts';
import type { RateName } from './rates.ts';

/** The part of a design's cost that is known without simulating failures. Amounts are for the whole term. */
export type DesignPrice = DesignName & {
  key: DesignKey;
  equipment: string;
  hasCluster: boolean;
  hosts: number;
  shape: DesignShape;
  /** The hardware at list prices. */
  items: PriceItem[];
  hardware: number;
  licenses: number;
  setup: number;
  running: number;
  /** The support contract that guarantees the hardware's repair time. */
  support: number;
  price: number;
  /** The saving on `support` if failed servers are repaired on the next business day. */
  nextDaySupport: number;
};

/** `total` is the price plus `downtime`. */
export type DesignCost = DesignPrice & {
  /** The expected loss, from failures and from planned restarts. */
  downtime: number;
  /** The parts of `downtime` that are due to planned restarts, lost data, and customers who leave. */
  restarts: number;
  lostData: number;
  lostCustomers: number;
  total: number;
  /** The yearly downtime from failures, of the average workload and of the average service. */
  downtimeMs: SimMs;
  serviceDowntimeMs: SimMs;
  /** The average workload's additional yearly downtime from planned restarts. */
  restartsMs: SimMs;
  /** The cost of an hour of `downtimeMs`. It exceeds that of a total outage where workloads fail one at a time. */
  perHour: number;
  /** The cost of failures in the average year, and the cost exceeded in one year of twenty. */
  meanYear: number;
  badYear: number;
  /** `meanYear` by kind of failure: its rate in the whole design, and its yearly loss, which is too low with `lacksCopy`. */
  failures: { name: RateName; perYear: number; loss: number; lacksCopy?: boolean }[];
  /** The increase in `downtime` if failed servers are repaired on the next business day. */
  nextDayRepair: number;
  /** The part of `nextDayRepair` that is due to customers who leave. */
  nextDayCustomers: number;
  /** The chance that everything is down for more than four hours at least once in the term. */
  longOutageChance: number;
};

/**
 * Compares a design with a cluster to the design without one that is hardest to beat. The cluster `pays` if it beats
 * all such designs.
 */
export type BreakEven = {
  cluster: DesignKey;
  against: DesignKey;
  pays: boolean;
  extraPerYear: number;
  /** The downtime that the cluster avoids in a year. */
  avoidedMs: SimMs;
  /**
   * The losses avoided in a year: downtime and lost data, as working hours without any machine, and the value of
   * customers who stay.
   */
  avoidedHours: number;
  keptCustomers: number;
  /** The cost of an hour at which both are equal, averaged over the week; null if the cluster avoids no downtime. */
  perHour: number | null;
  /** The same for a working hour, which is the figure that users see. */
  perWorkingHour: number | null;
};

export type CostPlan = {
  currency: string;
  years: number;
  basis: PriceBasis;
  workloads: number;
  employees: number;
  /** The cost of an hour without any service, on average over a week. */
  perHour: number;
  /** The cost of a working hour without any virtual machine, that figure's source, and the share of all work that stops. */
  workingHour: number;
  hourFrom: HourOrigin;
  dependence: number;
  /** The company's own; left out: 08:30 to 17:30 on weekdays. */
  workingHours?: WorkingHours | undefined;
  /** The cost of a total outage for a working day. */
  lostDay: number;
  /** The vendor's quote as a share of the list price of the open design; 1 without a quote. */
  quoteShare: number;
  designs: DesignCost[];
  /** Of the open design if it has a cluster, and of the cheapest other cluster if that costs less. */
  breakEvens: BreakEven[];
  /** With 2025 prices: the list price of the open design's licenses on each platform. */
  platforms: { name: string; licenses: number; isInUse: boolean }[];
  /** The prices that an amount depends on, and the rates of the failures that a design can have. */
  usedFigures: string[];
};

export type PlayedDesign = { design: Design; price: DesignPrice; harms: readonly FailureImpact[] };

/**
 * `exposuresOf` returns the losses while these workloads are down. `all`: the losses without any workload, while
 * outside servers continue.
 */
export type Company = Pick<CostPlan, 'basis' | 'hourFrom' | 'lostDay' | 'quoteShare' | 'usedFigures'> & {
  money: Money;
  /** As entered. `money.employees` can differ, to spread an entered cost of an hour. */
  employees: number;
  exposuresOf: (down: readonly DesignWorkload[]) => Exposure[];
  all: Exposure[];
  /** The one of `all` that is the directory. */
  directory?: Exposure | undefined;
};

/** Away from a node and back. */
const TWO_QUICK_MIGRATIONS_MS = 70 * SECOND;

/**
 * Returns the yearly cost of host restarts, and their downtime for the average workload. Restarts outside working time
 * fall in the cheapest hour of the week.
 */
const restartsOf = ({ workloads, pools }: Design, { money, exposuresOf }: Company) => {
  const moved = new Set(pools.flatMap(({ restarted }) => restarted));
  const paused = pools.flatMap(({ restarted, movesLive }) =>
    restarted.filter(({ movesQuickly }) => movesQuickly || !movesLive),
  );
  const quiet = Math.max(0, money.updatesPerYear - money.restartsPerYear);
  const costOf = (down: readonly DesignWorkload[], ms: SimMs) => {
    const exposures = down.length === 0 ? [] : exposuresOf(down);
    return (
      (ms / HOUR) *
      (money.restartsPerYear * averageCost(exposures, money).total + quiet * quietestCost(exposures, money))
    );
  };
  const stopped = workloads.filter((one) => !moved.has(one));
  const stopMs = money.restartMinutes * MINUTE;
  const eachMs = (stopped.length * stopMs + paused.length * TWO_QUICK_MIGRATIONS_MS) / workloads.length;
  return {
    cost: costOf(stopped, stopMs) + costOf(paused, TWO_QUICK_MIGRATIONS_MS),
    ms: (money.restartsPerYear + quiet) * eachMs,
  };
};

const costed = ({ design, price, harms }: PlayedDesign, company: Company): DesignCost => {
  const { money } = company;
  const year = downtimeOf(harms, money);
  // Whole amounts, so that the parts add up.
  const inTerm = (perYear: number) => Math.round(money.termYears * perYear);
  const planned = restartsOf(design, company);
  const restarts = inTerm(planned.cost);
  const [lostData, lostCustomers] = [inTerm(year.lostData), inTerm(year.leaving)];
  const downtime = inTerm(year.cost) + lostData + lostCustomers + restarts;
  return {
    ...price,
    downtime,
    restarts,
    lostData,
    lostCustomers,
    total: price.price + downtime,
    downtimeMs: Math.round(year.ms),
    serviceDowntimeMs: Math.round(year.serviceMs),
    restartsMs: Math.round(planned.ms),
    perHour: year.ms > 0 ? (year.cost * HOUR) / year.ms : 0,
    meanYear: Math.round(year.cost + year.lostData + year.leaving),
    badYear: year.badYear,
    failures: year.failures,
    nextDayRepair: inTerm(year.nextDay.cost) + inTerm(year.nextDay.leaving),
    nextDayCustomers: inTerm(year.nextDay.leaving),
    longOutageChance: atLeastOnce(money.termYears * year.longOutages),
  };
};

/** Detects a standard design that duplicates the open one, apart from where its machines are placed. */
const isSameDesign = (a: DesignPrice, b: DesignPrice): boolean =>
  a.price === b.price && a.hosts === b.hosts && a.hasCluster === b.hasCluster;

const cheapestOf = (designs: readonly DesignCost[]): DesignCost =>
  designs.reduce((a, b) => (b.total < a.total ? b : a));

type Compared = Pick<CostPlan, 'designs' | 'perHour' | 'workingHour' | 'workingHours' | 'years'>;

/**
 * Returns a design's loss over the term, in working hours of a total outage. Without a price, downtime counts as office
 * work.
 */
const lostHours = (
  { downtime, lostCustomers, downtimeMs }: DesignCost,
  { workingHour, workingHours, years }: Compared,
): number =>
  workingHour > 0
    ? (downtime - lostCustomers) / workingHour
    : (((years * downtimeMs) / HOUR) * activityIn('average', { workingHours }).atWork) /
      activityIn('working', { workingHours }).atWork;

export const breakEvenBetween = (cluster: DesignCost, against: DesignCost, plan: Compared): BreakEven => {
  const { perHour, years } = plan;
  const extraPerYear = (cluster.price - against.price) / years;
  const avoidedMs = against.downtimeMs - cluster.downtimeMs;
  // Customers who leave are worth the same whatever an hour costs.
  const keptCustomers = (against.lostCustomers - cluster.lostCustomers) / years;
  const avoided = (against.downtime - cluster.downtime) / years - keptCustomers;
  // Hours without some services count as their share of an hour without any.
  const hours = perHour > 0 ? avoided / perHour : avoidedMs / HOUR;
  const avoidedHours = (lostHours(against, plan) - lostHours(cluster, plan)) / years;
  const even = (each: number) => (each > 0 ? Math.max(0, (extraPerYear - keptCustomers) / each) : null);
  return {
    cluster: cluster.key,
    against: against.key,
    pays: cluster.total <= against.total,
    extraPerYear,
    avoidedMs,
    avoidedHours,
    keptCustomers,
    perHour: even(hours),
    perWorkingHour: even(avoidedHours),
  };
};

const hardness = ({ perWorkingHour, extraPerYear, keptCustomers }: BreakEven): number =>
  perWorkingHour ?? (extraPerYear > keptCustomers ? Infinity : -1);

/**
 * Picks the rival. A design that the cluster does not beat comes first, so that the verdict holds for the named rival.
 * A design with a second site is no rival of a cluster without one: the break-even would measure the site instead of
 * the cluster.
 */
const breakEvenOf = (key: DesignKey, plan: Compared): BreakEven => {
  const cluster = plan.designs.find((one) => one.key === key)!;
  const all = plan.designs
    .filter(
      ({ key: other, hasCluster, shape }) =>
        !hasCluster && (other === 'open' || shape.sites <= cluster.shape.sites),
    )
    .map((other) => breakEvenBetween(cluster, other, plan));
  const unbeaten = all.filter(({ pays }) => !pays);
  return (unbeaten.length > 0 ? unbeaten : all).reduce((a, b) => (hardness(b) > hardness(a) ? b : a));
};

export const designIn = ({ designs }: Pick<CostPlan, 'designs'>, key: DesignKey): DesignCost =>
  designs.find((one) => one.key === key)!;

/** Returns the first break-even with all failure rates multiplied by `times`. Planned restarts are unchanged. */
export const breakEvenAtRate = (plan: CostPlan, times: number): BreakEven => {
  const [cluster, against] = (['cluster', 'against'] as const).map((side) => {
    const design = designIn(plan, plan.breakEvens[0][side]);
    const downtime = times * (design.downtime - design.restarts) + design.restarts;
    return {
      ...design,
      downtime,
      total: design.price + downtime,
      downtimeMs: times * design.downtimeMs,
      lostCustomers: times * design.lostCustomers,
    };
  });
  return breakEvenBetween(cluster, against, plan);
};

/**
 * Returns the license cost on each platform. Each includes the outside servers, so that the platform in use matches the
 * design's amount.
 */
export const platformCostsOf = ({ pools, outside }: Design, money: Money): CostPlan['platforms'] => {
  const used = new Set<string>(pools.map(licensedPlatformOf));
  const mixed = used.size > 1 && { 'The present mix of these': coreLicenses };
  return Object.entries({ ...PLATFORMS, ...mixed }).map(([name, costOf]) => ({
    name,
    licenses: Math.round(
      sumOf(pools, (pool) => costOf(asLicensed(pool), money)) + outside * money.standardToday,
    ),
    isInUse: mixed ? name in mixed : used.has(name),
  }));
};

/** Builds the comparison. The open design must be first in `played`. */
export const costPlanOf = (played: readonly PlayedDesign[], company: Company): CostPlan => {
  const [{ money, exposuresOf, all, directory: _, ...known }, [{ design: open }]] = [company, played];
  const compared = {
    years: money.termYears,
    designs: played.map((one) => costed(one, company)),
    perHour: averageCost(exposuresOf(open.workloads), forAverageHour(money)).total,
    workingHour: workingCost(all, money).total,
    ...(money.workingHours && { workingHours: money.workingHours }),
  };
  const [own] = compared.designs;
  const clusters = compared.designs.filter(
    (one) => one.hasCluster && (one === own || !isSameDesign(one, own)),
  );
  const shown = new Set(
    played.length > 1 && clusters.length > 0
      ? [...clusters.filter(({ key }) => key === 'open'), cheapestOf(clusters)]
      : [],
  );
  return {
    ...known,
    ...compared,
    currency: money.currency,
    workloads: open.workloads.length,
    hourFrom: compared.workingHour > 0 ? known.hourFrom : 'assumed',
    dependence: workLost(combineExposures(all), money),
    breakEvens: Array.from(shown, ({ key }) => breakEvenOf(key, compared)),
    platforms: known.basis.priceYear === 2008 ? [] : platformCostsOf(open, money),
  };
};
