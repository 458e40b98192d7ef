/** Judges what a failure does to a service by that service's targets, and orders failures by their harm. */
import { sumOf } from '../../../lib/format/numbers.ts';
import { targetFor, type OwnTargets } from '../targets/own-targets.ts';
import type { Targets } from '../targets/targets.ts';
import { MINUTE, type SimMs, YEAR_MS } from '../units.ts';
import { FAILURE_KINDS, type FailureKind, type Strike } from './strike.ts';
import type { MissingEntry } from '../backup/stores.ts';

/** null: anything is allowed. */
export type Allowed = { downtimeMs: SimMs | null; lostWorkMs: SimMs | null };

export type ServiceRow = {
  name: string;
  allowed: Record<FailureKind, Allowed>;
  hasTargets: boolean;
  costPerHour: number;
  /** It stands for the machines without a known role, in a datacenter that lists no services. */
  isPlaceholder?: boolean;
};

export type ServiceHarm = {
  /** From the failure until it is back for good, even if it works for some of that time. null: it does not come back. */
  downtimeMs: SimMs | null;
  /** At the worst moment, just before the next copy. null: no copy survives. 0 after a crash: only unsaved work. */
  lostWorkMs: SimMs | null;
  /** The figures are only the worse case, because they depend on something that was not entered, or that the `files` of an import lack. */
  unknown?: MissingEntry | 'files' | undefined;
  /** It runs again, but its hosts need this `share` of their processors, for the `ms` until the repair. */
  overload?: { share: number; ms: SimMs } | undefined;
};

/** `unjudged`: the service has no target for this failure. `noCopy` is a miss, with or without targets. */
export type Verdict = 'met' | 'missed' | 'noCopy' | 'unknown' | 'unjudged';

export type JudgedHarm<Harm = ServiceHarm> = Harm & {
  service: string;
  failure: FailureKind;
  strike: Strike;
  allowed: Allowed;
  verdict: Verdict;
  misses: { downtime: boolean; lostWork: boolean; load: boolean };
};

const inMs = (minutes: number | null): SimMs | null => (minutes === null ? null : minutes * MINUTE);

export const allowedFor = (service: OwnTargets, targets: Targets | undefined): ServiceRow['allowed'] =>
  Object.fromEntries(
    FAILURE_KINDS.map((failure) => {
      const { minutes, lostWorkMinutes } = targetFor(service, failure, targets);
      return [failure, { downtimeMs: inMs(minutes), lostWorkMs: inMs(lostWorkMinutes) }];
    }),
  ) as ServiceRow['allowed'];

const exceeds = (ms: SimMs | null, allowedMs: SimMs | null): boolean =>
  allowedMs !== null && (ms ?? Infinity) > allowedMs;

const missesOf = (harm: ServiceHarm, allowed: Allowed): JudgedHarm['misses'] => ({
  downtime: !harm.unknown && exceeds(harm.downtimeMs, allowed.downtimeMs),
  lostWork: !harm.unknown && exceeds(harm.lostWorkMs, allowed.lostWorkMs),
  load: !harm.unknown && exceeds(harm.overload?.ms ?? 0, allowed.downtimeMs),
});

/** The place of a store does not matter if the targets are met without that store. */
const settled = <Harm extends ServiceHarm>(harm: Harm, allowed: Allowed): Harm => {
  if (harm.unknown !== 'place' || harm.downtimeMs === null || harm.lostWorkMs === null) return harm;
  const worse = { ...harm, unknown: undefined };
  return Object.values(missesOf(worse, allowed)).includes(true) ? harm : worse;
};

export const cellOf = <Harm extends ServiceHarm>(
  row: ServiceRow,
  strike: Strike,
  harm: Harm,
): JudgedHarm<Harm> => {
  const allowed = row.allowed[strike.failure];
  const result = row.hasTargets ? settled(harm, allowed) : harm;
  const misses = missesOf(result, allowed);
  const isJudged = (allowed.downtimeMs ?? allowed.lostWorkMs) !== null;
  const isMissed = Object.values(misses).includes(true) || result.downtimeMs === null;
  const judged = isMissed ? 'missed' : isJudged ? 'met' : 'unjudged';
  const verdict = result.unknown ? 'unknown' : result.lostWorkMs === null ? 'noCopy' : judged;
  return { ...result, service: row.name, failure: strike.failure, strike, allowed, verdict, misses };
};

export const isMiss = ({ verdict }: JudgedHarm): boolean => verdict === 'missed' || verdict === 'noCopy';

/** Downtime and lost work together. Only to put results in order, never counts as a year. */
export const harmMs = ({ downtimeMs, lostWorkMs }: ServiceHarm): SimMs =>
  (downtimeMs ?? YEAR_MS) + (lostWorkMs ?? YEAR_MS);

/** A service without a price still counts. */
export const weightOf = ({ costPerHour }: ServiceRow): number => Math.max(1, costPerHour);

/** Orders whole failures by their services without a copy, then by the unknown ones and the misses, and then by what they cost. */
export const worseFailureFirst =
  (rows: readonly ServiceRow[]) =>
  (a: readonly JudgedHarm[], b: readonly JudgedHarm[]): number => {
    const by = (amount: (cell: JudgedHarm, row: ServiceRow) => number) =>
      sumOf([...rows.keys()], (i) => amount(b[i], rows[i]) - amount(a[i], rows[i]));
    return (
      by(({ verdict }) => Number(verdict === 'noCopy')) ||
      by(({ unknown }) => Number(unknown !== undefined && unknown !== 'files')) ||
      by((cell) => Number(isMiss(cell))) ||
      by((cell, row) => (cell.unknown === 'files' ? 0 : harmMs(cell) * weightOf(row))) ||
      by((cell, row) => harmMs(cell) * weightOf(row))
    );
  };
