/** A design's expected downtime and cost per year, from the simulated impact of each failure. */
import { sumOf } from '../../../lib/format/numbers.ts';
import { mix } from '../text/text-hash.ts';
import { HOUR, SECOND, type SimMs } from '../units.ts';
import { costBetween, WEEK_HOURS, type Cost } from './cost.ts';
import { churnCost } from './customer-churn.ts';
import type { Money } from './money.ts';
import { RATE_NAMES, RATES, type RateName } from './rates.ts';

/** One failure with its mean repair time. Amounts are those of an average hour of the week. */
export type FailureImpact = {
  name: RateName;
  perYear: number;
  repairMs: SimMs;
  /** The downtime of the average workload, and of the average service. */
  downtimeMs: SimMs;
  serviceDowntimeMs: SimMs;
  cost: Cost;
  /** The cost of each further hour until the repair: nothing after a failover. */
  lasting: Cost;
  /** Every workload is down until the repair. */
  isTotal: boolean;
  /** The share of sales that stops until the repair. */
  salesStopped: number;
  /** The cost of the data lost since the last copy or backup. */
  lostData: number;
  /** Data is lost that no copy has. That has no price, so the amounts are too low. */
  lacksCopy?: true;
  /** A standby host has taken over at `repairMs`, so the real repair does not matter. */
  isTakenOver?: true;
};

const LONG_MS = 4 * HOUR;
/** The bad year is found among `years` random years, or fewer if those would have more than `failures` failures. */
const DRAWN = {
  years: 20_000,
  failures: 100_000,
  minYears: 200,
  /**
   * The distance between the seeds of one kind of failure. It is fixed, so that adding a kind does not change the draws
   * of the others.
   */
  stride: 12,
};
/** Failures that cost less than this share of the most expensive count with their mean, which saves most of the draws. */
const SLIGHT = 0.01;
const BAD_YEAR = 19 / 20;

/* oxlint-disable no-restricted-properties -- Chances and the bad year are rounded, and no state depends on them. */

/** The upper tail of the normal distribution, approximated to three digits (Page, 1977). */
const above = (z: number): number => 1 / (1 + Math.exp(1.5976 * z + 0.070566 * z * z * z));

/** The chance that a lognormal repair takes longer than `ms`. */
const longerChance = ({ name, repairMs }: FailureImpact, ms: SimMs): number => {
  const { spread } = RATES[name];
  return spread === 0 ? Number(repairMs > ms) : above(Math.log(ms / repairMs) / spread + spread / 2);
};

/** Returns the mean time by which a repair exceeds `ms`. */
const meanBeyond = (impact: FailureImpact, ms: SimMs): SimMs => {
  const [{ repairMs }, { spread }] = [impact, RATES[impact.name]];
  const share = spread === 0 ? Number(repairMs > ms) : above(Math.log(ms / repairMs) / spread - spread / 2);
  return Math.max(0, repairMs * share - ms * longerChance(impact, ms));
};

const leavingOf = (impact: FailureImpact, money: Money): number =>
  churnCost(impact.salesStopped * meanBeyond(impact, money.patienceHours * HOUR), money);

const meanCostOf = (impact: FailureImpact, money: Money): number =>
  impact.cost.total + impact.lostData + leavingOf(impact, money);

/** Returns the chance of at least one occurrence, given the expected number. */
export const atLeastOnce = (expected: number): number => Math.round(1e4 * (1 - Math.exp(-expected))) / 1e4;

/** Returns the cost of a failure at a random time of the week, with a random repair time. */
const drawnCost = (impact: FailureImpact, money: Money, draw: () => number): number => {
  const { name, repairMs, cost, lasting, lostData, salesStopped } = impact;
  const { spread } = RATES[name];
  const normal = Math.sqrt(-2 * Math.log(draw())) * Math.cos(2 * Math.PI * draw());
  const ms = repairMs * Math.exp(spread * normal - (spread * spread) / 2);
  const from = draw() * WEEK_HOURS * HOUR;
  const brief = (part: keyof Cost) => Math.max(0, cost[part] - (lasting[part] * repairMs) / HOUR);
  const rest = { total: 0, work: brief('work'), sales: brief('sales'), fixed: brief('fixed') };
  const leaving = churnCost(salesStopped * Math.max(0, ms - money.patienceHours * HOUR), money);
  return (
    costBetween(lasting, from, from + ms, money) +
    (costBetween(rest, from, from + SECOND, money) * HOUR) / SECOND +
    lostData +
    leaving
  );
};

/**
 * Returns the cost that one year in twenty exceeds. Each kind of failure has its own draws, so all designs face the
 * same years.
 */
const badYearOf = (impacts: readonly FailureImpact[], money: Money): number => {
  const possible = impacts.filter(({ perYear }) => perYear > 0);
  const meanOf = (impact: FailureImpact) => meanCostOf(impact, money);
  // A destroyed site is excluded, or nearly all other failures would count as slight.
  const ordinary = possible.filter(({ name }) => name !== 'siteDestroyed');
  const slight = SLIGHT * ordinary.reduce((max, impact) => Math.max(max, meanOf(impact)), 0);
  const costly = possible.filter((impact) => meanOf(impact) > slight);
  const steady = sumOf(possible, (impact) => (meanOf(impact) > slight ? 0 : impact.perYear * meanOf(impact)));
  const failures = sumOf(costly, ({ perYear }) => perYear);
  const years = Math.max(DRAWN.minYears, Math.min(DRAWN.years, Math.floor(DRAWN.failures / failures)));
  const costs = new Float64Array(years).fill(steady);
  const counted = new Map<RateName, number>();
  for (const impact of costly) {
    const place = counted.get(impact.name) ?? 0;
    counted.set(impact.name, place + 1);
    let drawn = mix(RATE_NAMES.indexOf(impact.name) + DRAWN.stride * place + 1);
    const draw = () => (mix(Math.imul((drawn += 1), 0x9e3779b1)) + 0.5) / 2 ** 32;
    const wait = () => -Math.log(draw()) / impact.perYear;
    for (let at = wait(); at < years; at += wait()) costs[Math.floor(at)] += drawnCost(impact, money, draw);
  }
  return Number(costs.sort()[Math.floor(BAD_YEAR * years)].toPrecision(2));
};

/* oxlint-enable no-restricted-properties */

/**
 * Returns a design's yearly expectations. `cost` is that of the downtime alone. `nextDay`: the extra cost if servers
 * are repaired on the next business day.
 */
export const downtimeOf = (impacts: readonly FailureImpact[], money: Money) => {
  const weighed = (valueOf: (impact: FailureImpact) => number) =>
    sumOf(impacts, (impact) => impact.perYear * valueOf(impact));
  const laterMs = Math.max(0, money.nextDayHours - money.serverStopsMinutes / 60) * HOUR;
  const ofRepairs = (valueOf: (impact: FailureImpact) => number) =>
    weighed((impact) => (impact.name === 'serverStops' && !impact.isTakenOver ? valueOf(impact) : 0));
  const failures = Array.from(
    Map.groupBy(impacts, ({ name }) => name),
    ([name, own]) => ({
      name,
      perYear: sumOf(own, ({ perYear }) => perYear),
      loss: sumOf(own, (impact) => impact.perYear * meanCostOf(impact, money)),
      ...(own.some(({ lacksCopy }) => lacksCopy) && { lacksCopy: true }),
    }),
  );
  return {
    failures,
    ms: weighed(({ downtimeMs }) => downtimeMs),
    serviceMs: weighed(({ serviceDowntimeMs }) => serviceDowntimeMs),
    cost: weighed(({ cost }) => cost.total),
    lostData: weighed(({ lostData }) => lostData),
    leaving: weighed((impact) => leavingOf(impact, money)),
    nextDay: {
      cost: ofRepairs(({ lasting }) => (laterMs / HOUR) * lasting.total),
      leaving: ofRepairs(
        (impact) =>
          leavingOf({ ...impact, repairMs: impact.repairMs + laterMs }, money) - leavingOf(impact, money),
      ),
    },
    badYear: badYearOf(impacts, money),
    longOutages: weighed((impact) => (impact.isTotal ? longerChance(impact, LONG_MS) : 0)),
  };
};
