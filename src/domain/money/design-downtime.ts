/** The downtime that a design has to expect, by the closed formula of the table of rates, and what it costs. */
import { sumOf } from '../../format/numbers.ts';
import {
  downtimeMs,
  outageMs,
  RATE_NAMES,
  RATES,
  type Platform,
  type RateName,
  type Rates,
} from './rates.ts';
import { HOUR, MINUTE, SECOND } from '../units.ts';
import type { Design, Workload } from './designs.ts';
import { ratesOf } from './figures.ts';
import type { Money } from './money.ts';

/** What an hour costs on average while these workloads are down. */
export type HourlyCost = (down: readonly Workload[]) => number;

/** What a planned restart of its host takes from a workload: the whole restart, or two quick migrations. */
const RESTART_MS: Record<Platform, number> = { server: 10 * MINUTE, host: 10 * MINUTE, cluster: 70 * SECOND };
const LONG_MS = 4 * HOUR;

/* oxlint-disable no-restricted-properties -- The chance of a long outage is rounded, and no state depends on it. */

/** The chance that a lognormal time is long. The normal distribution is approximated to three digits (Page, 1977). */
const longChance = (meanMs: number, spread: number): number => {
  if (spread === 0) return Number(meanMs > LONG_MS);
  const z = Math.log(LONG_MS / meanMs) / spread + spread / 2;
  return 1 / (1 + Math.exp(1.5976 * z + 0.070566 * z * z * z));
};

/** The chance that something happens at least once, if it is expected so many times. */
export const atLeastOnce = (expected: number): number => Math.round(1e4 * (1 - Math.exp(-expected))) / 1e4;

/* oxlint-enable no-restricted-properties */

const longPerYear = (name: RateName, platform: Platform, rates: Rates): number =>
  rates[name].perYear * longChance(outageMs(name, platform, rates), RATES[name].spread);

/** Workloads on the same kind of platform are priced as if they failed together, but single servers one by one. */
const groupsOf = ({ pools, workloads }: Design): { platform: Platform; down: readonly Workload[] }[] => {
  if (pools.length === 0) return workloads.map((one) => ({ platform: 'server', down: [one] }));
  const restarted = new Set(pools.flatMap((pool) => pool.restarted));
  const groups = Map.groupBy(workloads, (one): Platform => (restarted.has(one) ? 'cluster' : 'host'));
  return Array.from(groups, ([platform, down]) => ({ platform, down }));
};

/** `ms`: of an average workload in a year. */
export const downtimeOf = (design: Design, money: Money, hourly: HourlyCost) => {
  const rates = ratesOf(money);
  const groups = groupsOf(design);
  // Hosts without a cluster also depend on an array if their disks are there.
  const on = (name: RateName, platform: Platform) =>
    name === 'arrayFails' && design.arrays.length > 0 ? 'cluster' : platform;
  const local = RATE_NAMES.filter((name) => RATES[name].per !== 'site');
  const localMs = (platform: Platform) =>
    sumOf(local, (name) => downtimeMs(name, on(name, platform), rates)) +
    money.restartsPerYear * RESTART_MS[platform];
  const siteMs = downtimeMs('sitePower', 'host', rates);
  const stopsAll = {
    site: true,
    array: design.arrays.length === 1,
    host: design.pools.length === 1 && groups.length === 1,
  };
  return {
    ms:
      siteMs +
      sumOf(groups, ({ platform, down }) => localMs(platform) * down.length) / design.workloads.length,
    costPerYear:
      (siteMs * hourly(design.workloads) +
        sumOf(groups, ({ platform, down }) => localMs(platform) * hourly(down))) /
      HOUR,
    longOutagesPerYear: sumOf(
      RATE_NAMES.filter((name) => stopsAll[RATES[name].per]),
      (name) => longPerYear(name, on(name, groups[0].platform), rates),
    ),
  };
};
