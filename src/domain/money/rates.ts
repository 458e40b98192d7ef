/**
 * How often the infrastructure under a virtual machine fails, and for how long. Cost calculates with this table, and Years
 * ahead draws faults from it. See docs/years.md.
 */
import { HOUR, MINUTE, SECOND } from '../units.ts';

export const RATE_NAMES = [
  'serverStops',
  'parentCrash',
  'operatorError',
  'networkPath',
  'arrayFails',
  'sitePower',
] as const;
export type RateName = (typeof RATE_NAMES)[number];

/** The figures that a user may change. `repairMs` is the mean. */
export type Rate = { perYear: number; repairMs: number };
export type Rates = Record<RateName, Rate>;

type RateInfo = Rate & {
  label: string;
  /** What `perYear` is counted for. */
  per: 'host' | 'array' | 'site';
  /** Repair times are lognormal, and this is the deviation of their logarithm. */
  spread: number;
  /** Every figure is our own estimate; this says what it rests on. */
  basis: string;
};

/** The mean of each repair is its median × e^(spread² / 2), with the medians 6 h, 7 min, 45 min, 3 h, 4 h and 1.5 h. */
export const RATES: Record<RateName, RateInfo> = {
  serverStops: {
    label: 'Server failure',
    per: 'host',
    perYear: 0.05,
    repairMs: 540 * MINUTE,
    spread: 0.9,
    basis:
      'About 8 % of servers lose a part in a year (Vishwanath and Nagappan, 2010); not every part stops one',
  },
  parentCrash: {
    label: 'Parent partition crash',
    per: 'host',
    perYear: 0.5,
    repairMs: 7 * MINUTE,
    spread: 0,
    basis: 'Server Core; the repair is a restart',
  },
  operatorError: {
    label: 'Operator error on a host',
    per: 'host',
    perYear: 0.3,
    repairMs: 74.2 * MINUTE,
    spread: 1,
    basis: 'Operators cause 40 % of unplanned downtime (Gartner)',
  },
  networkPath: {
    label: 'Network path failure',
    per: 'host',
    perYear: 0.04,
    repairMs: 230 * MINUTE,
    spread: 0.7,
    basis: 'A port or cable (0.01 a year) and a switch (0.03)',
  },
  arrayFails: {
    label: 'Storage array failure',
    per: 'array',
    perYear: 0.02,
    repairMs: 330.5 * MINUTE,
    spread: 0.8,
    basis: 'The whole array, once in 50 years',
  },
  sitePower: {
    label: 'Site power loss',
    per: 'site',
    perYear: 0.15,
    repairMs: 124 * MINUTE,
    spread: 0.8,
    basis: 'Power or cooling, for longer than the batteries last',
  },
};

/** The most that a user may enter. */
export const MOST_RATE: Rate = { perYear: 52, repairMs: 720 * HOUR };

/** In a cluster, this share of operator errors is a clean failover. The rest stop the machines for a part of the repair. */
export const OPERATOR_IN_CLUSTER = { failsOver: 0.5, partOfRepair: 0.3 };

/** From the failure of a node until its virtual machines are available elsewhere, on average. */
const FAILOVER_MS = 110 * SECOND;

/** What a workload runs on. `cluster`: with shared storage and redundant network paths. */
export type Platform = 'server' | 'host' | 'cluster';

/** The closed formula: how long one failure keeps a workload on a platform unavailable, on average. */
export const outageMs = (name: RateName, platform: Platform, rates: Rates = RATES): number => {
  const { repairMs } = rates[name];
  if (name === 'sitePower') return repairMs;
  if (name === 'arrayFails') return platform === 'cluster' ? repairMs : 0;
  if (platform === 'server') return name === 'serverStops' || name === 'networkPath' ? repairMs : 0;
  if (platform === 'host') return repairMs;
  if (name === 'networkPath') return 0;
  if (name !== 'operatorError') return FAILOVER_MS;
  const { failsOver, partOfRepair } = OPERATOR_IN_CLUSTER;
  return failsOver * FAILOVER_MS + (1 - failsOver) * partOfRepair * repairMs;
};

/** The downtime of one workload in a year from one kind of failure. */
export const downtimeMs = (name: RateName, platform: Platform, rates: Rates = RATES): number =>
  rates[name].perYear * outageMs(name, platform, rates);
