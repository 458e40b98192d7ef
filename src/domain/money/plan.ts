/** Compares designs over three years, downtime included, and finds out whether a cluster pays. */
import { HOUR, type SimMs } from '../units.ts';
import { atLeastOnce, downtimeOf, type HourlyCost } from './design-downtime.ts';
import { priceOf } from './design-price.ts';
import { equipmentText, usualDesigns, type Design, type DesignKey } from './designs.ts';
import type { Money } from './money.ts';
import { mapInSlices, type Sliced } from '../slices.ts';

export const PLAN_YEARS = 3;

/** Amounts are for all three years. `price` is the total without `downtime`. */
export type DesignCost = {
  key: DesignKey;
  name: string;
  equipment: string;
  hasCluster: boolean;
  hardware: number;
  licenses: number;
  setup: number;
  running: number;
  price: number;
  downtime: number;
  total: number;
  /** The expected downtime of a workload in one year. */
  downtimeMs: SimMs;
  /** What an hour of that costs. It is more than that of a total outage where workloads fail one at a time. */
  perHour: number;
  /** The chance that everything is down for more than four hours at least once in the three years. */
  longOutageChance: number;
};

/** A design with a cluster, beside the one without that is hardest to beat. It `pays` if it beats all of those. */
export type BreakEven = {
  cluster: DesignKey;
  against: DesignKey;
  pays: boolean;
  extraPerYear: number;
  /** The downtime that the cluster avoids in a year. */
  avoidedMs: SimMs;
  /** The cost of an hour without any service at which both are equal; null if the cluster avoids no downtime. */
  perHour: number | null;
};

export type CostPlan = {
  currency: string;
  workloads: number;
  /** The cost of an hour without any service, on average over a week. */
  perHour: number;
  /** The cost of a total outage from 08:30 to 17:30 on a weekday. */
  lostDay: number;
  designs: DesignCost[];
  /** Of the open design if it has a cluster, and of the cheapest other cluster if that costs less. */
  breakEvens: BreakEven[];
};

const costed = (design: Design, money: Money, hourly: HourlyCost): DesignCost => {
  const { runningPerYear, ...once } = priceOf(design, money);
  const { costPerYear, ms, longOutagesPerYear } = downtimeOf(design, money, hourly);
  // Whole amounts, so that the columns of the table add up.
  const [hardware, licenses, setup] = [once.hardware, once.licenses, once.setup].map(Math.round);
  const [running, downtime] = [runningPerYear, costPerYear].map((one) => Math.round(PLAN_YEARS * one));
  const price = hardware + licenses + setup + running;
  return {
    key: design.key,
    name: design.name,
    equipment: equipmentText(design),
    hasCluster: design.pools.some(({ restarted }) => restarted.length > 0),
    hardware,
    licenses,
    setup,
    running,
    price,
    downtime,
    total: price + downtime,
    downtimeMs: Math.round(ms),
    perHour: ms > 0 ? (costPerYear * HOUR) / ms : 0,
    longOutageChance: atLeastOnce(PLAN_YEARS * longOutagesPerYear),
  };
};

export const cheapestOf = (designs: readonly DesignCost[]): DesignCost =>
  designs.reduce((a, b) => (b.total < a.total ? b : a));

const compare = (cluster: DesignCost, against: DesignCost, perHour: number): BreakEven => {
  const extraPerYear = (cluster.price - against.price) / PLAN_YEARS;
  const avoidedMs = against.downtimeMs - cluster.downtimeMs;
  // Hours without some services count as their share of an hour without any.
  const hours = perHour > 0 ? (against.downtime - cluster.downtime) / PLAN_YEARS / perHour : avoidedMs / HOUR;
  return {
    cluster: cluster.key,
    against: against.key,
    pays: cluster.total <= against.total,
    extraPerYear,
    avoidedMs,
    perHour: hours > 0 ? Math.max(0, extraPerYear / hours) : null,
  };
};

const hardness = ({ perHour, extraPerYear }: BreakEven): number =>
  perHour ?? (extraPerYear > 0 ? Infinity : -1);

const breakEvenOf = (cluster: DesignCost, others: readonly DesignCost[], perHour: number): BreakEven => {
  const all = others.map((other) => compare(cluster, other, perHour));
  const hardest = all.reduce((a, b) => (hardness(b) > hardness(a) ? b : a));
  return { ...hardest, pays: all.every(({ pays }) => pays) };
};

/** `open` needs at least one workload. */
export function* planOf(open: Design, money: Money, hourly: HourlyCost, lostDay: number): Sliced<CostPlan> {
  const designs = yield* mapInSlices([open, ...usualDesigns(open.workloads)], (design) =>
    costed(design, money, hourly),
  );
  const perHour = hourly(open.workloads);
  const clusters = designs.filter(({ hasCluster }) => hasCluster);
  const others = designs.filter(({ hasCluster }) => !hasCluster);
  const compared = new Set([...clusters.filter(({ key }) => key === 'open'), cheapestOf(clusters)]);
  return {
    currency: money.currency,
    workloads: open.workloads.length,
    perHour,
    lostDay,
    designs,
    breakEvens: Array.from(compared, (cluster) => breakEvenOf(cluster, others, perHour)),
  };
}
