/** What many years of ordinary failures do to a datacenter, per year. See docs/years-ahead.md. */
import type { HourOrigin } from '../../../simulation/domain/business-figures/money.ts';
import { RATE_NAMES } from '../../../simulation/domain/business-figures/rates.ts';
import type { Watch } from '../../../lib/watch.ts';

export const DEFAULT_YEARS = 1_000;

/** `other`: outages that no drawn failure began, such as a LUN that fills up. */
export const CAUSE_NAMES = [...RATE_NAMES, 'other'] as const;
export type CauseName = (typeof CAUSE_NAMES)[number];

/** A mean, and the range that contains the true mean with a confidence of 95 %. */
export type Estimate = { mean: number; low: number; high: number };

export type ServiceForecast = {
  name: string;
  downtimeMs: Estimate;
  cost: Estimate;
  /** If the service has no cost of its own: the services whose cost includes its outages. */
  countedUnder: string[];
  /** The cause of most of its downtime; null without any. */
  cause: CauseName | null;
};

export type CauseForecast = {
  name: CauseName;
  /** In all years together: how many failures were drawn, and how many of them hit something that was already down. */
  failures: number;
  overlapped: number;
  /** The yearly downtime of the average service. */
  downtimeMs: number;
  cost: number;
};

export type YearsForecast = {
  years: number;
  seed: string;
  currency: string;
  /** The cost of a working hour with all virtual machines down, and the source of that figure. */
  workingHour: number;
  hourFrom: HourOrigin;
  /** The most expensive first. */
  services: ServiceForecast[];
  /** Services that are Unavailable without any fault, because their virtual machines are off. */
  leftOut: string[];
  /** The yearly downtime of the average service, and of the average virtual machine. */
  downtimeMs: Estimate;
  machineDowntimeMs: Estimate;
  machineOutages: number;
  cost: Estimate;
  /** The parts of the mean cost that belong to no service. */
  lostData: number;
  lostCustomers: number;
  worstYearCost: number;
  /** All causes, the most expensive first. */
  causes: CauseForecast[];
  /** How often virtual machines were still down a day after the last repair. */
  deadlocks: number;
  /** How often virtual machines lost data that no copy had. No figure includes what that costs. */
  withoutCopy: number;
};

/** `state`: a datacenter as it is stored. Without `seed`, the datacenter's own seed applies. */
export type YearsJob = { state: { version: number }; years: number; seed?: string };

/**
 * Plays the years, and calls `onProgress` with the forecast so far. An abort through `signal` ends it with that
 * forecast, or with null if no year is finished.
 */
export type PlayYears = (job: YearsJob, watch: Watch<YearsForecast>) => Promise<YearsForecast | null>;
