/**
 * Calculates the logs of a replica at any later instant (R-1803 to R-1807), without an event for each cycle. The record
 * is updated before any input changes, so the load and the share of the link have been constant since then.
 */
import { timeOfDay } from '../clusters/failback.ts';
import { loadMomentsOf, workingLoad, type LoadMoment, PEAK } from '../load/utilization.ts';
import { advanceBacklog, backlogMB, writesMBs, type BacklogQueue } from '../array-replication/backlog.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../units.ts';
import {
  MAX_RECOVERY_POINTS,
  type Replica,
  type ReplicaLoad,
  type ReplicaLog,
  type ReplicaStage,
} from './replica.ts';

/** The fields of a replica that its logs depend on. */
export type LoggedReplica = Readonly<
  Pick<Replica, 'frequencySeconds' | 'stage' | 'paused' | 'obstacle' | 'log'>
>;
type Log = ReplicaLog & BacklogQueue;

/** A tolerance of about a byte, for the remainder that rounding may leave of a transfer. */
export const NOTHING_MB = 1e-6;
/** Load curves are linear within a step of this length, so the value at its middle gives the exact sum. */
const STEP_MS = 10 * MINUTE;
/** Cycles are counted in periods of 12 hours from 09:00. */
const PERIOD = { ms: 12 * HOUR, from: 9 * HOUR };
const MAX_MOMENTS = 4_096;

/** The time of day in a datacenter. It caches the load moments, because all replicas ask for the same instants. */
export class Clock {
  readonly #offset: SimMs;
  readonly #momentAt: (at: SimMs) => LoadMoment;
  readonly #moments = new Map<SimMs, LoadMoment>();

  constructor(startsAt: string) {
    this.#offset = timeOfDay(startsAt);
    this.#momentAt = loadMomentsOf({ startsAt, seed: '', timing: { jitter: false } });
  }

  /** Returns the last instant up to `at` that is `from` plus a multiple of `period` after a midnight. */
  last(at: SimMs, period: SimMs, from = 0): SimMs {
    return Math.floor((at + this.#offset - from) / period) * period + from - this.#offset;
  }

  next(at: SimMs, period: SimMs, from = 0): SimMs {
    return this.last(at, period, from) + period;
  }

  /** Returns the write rate in MB/s. Noise is left out, because it cancels out over a log. */
  writesAt(load: ReplicaLoad, at: SimMs): number {
    if (load.iops === 0 || load.curve === 'flat') return writesMBs(load.iops);
    if (this.#moments.size > MAX_MOMENTS) this.#moments.clear();
    if (!this.#moments.has(at)) this.#moments.set(at, this.#momentAt(at));
    return writesIn(load, this.#moments.get(at)!);
  }
}

const clocks = new Map<string, Clock>();

export const replicaClockOf = (startsAt: string): Clock =>
  clocks.get(startsAt) ?? clocks.set(startsAt, new Clock(startsAt)).get(startsAt)!;

const writesIn = ({ app, curve, iops }: ReplicaLoad, moment: LoadMoment): number =>
  writesMBs(
    workingLoad({ id: 'vm:0', app, vcpus: 1, ramMB: 0, load: { curve, iops }, surge: null }, moment).iops,
  );

/** Returns the highest write rate of a load, MB/s. */
export const peakMBs = (load: ReplicaLoad): number => writesIn(load, PEAK);

const WITH_LOGS: ReadonlySet<ReplicaStage> = new Set(['copying', 'replicating', 'preparing', 'prepared']);

/** Whether every closed log, and every future one, arrives before the next log closes. */
export const keepsUp = ({ frequencySeconds, log }: LoggedReplica, clock: Clock): boolean => {
  const [peak, { at, sendsMBs, resyncMB, unsent }] = [peakMBs(log.load), log];
  if (sendsMBs === 0 || peak > sendsMBs || resyncMB > 0) return false;
  const seconds = (clock.next(at, frequencySeconds * SECOND) - at) / SECOND;
  const last = unsent.at(-1);
  const openMB = last && last.snapshotAt! > at ? last.megabytes : 0;
  return (
    backlogMB(log) - openMB <= sendsMBs * seconds && openMB + peak * seconds <= sendsMBs * frequencySeconds
  );
};

const countFromPeriod = (log: Log, clock: Clock): void => {
  const start = clock.last(log.at, PERIOD.ms, PERIOD.from);
  if (start > log.countedFrom) Object.assign(log, { countedFrom: start, missed: 0 });
};

/** Advances `log` by one step, which ends no later than when the open log closes. */
const advanceStep = (
  { frequencySeconds, stage }: LoggedReplica,
  log: Log,
  clock: Clock,
  until: SimMs,
): void => {
  const cycleMs = frequencySeconds * SECOND;
  const closing = clock.next(log.at, cycleMs);
  const to = Math.min(until, closing, clock.next(log.at, STEP_MS));
  const writes = clock.writesAt(log.load, (log.at + to) / 2);
  advanceBacklog(log, { to, writesMBs: writes, sendsMBs: log.sendsMBs, snapshotAt: closing });
  if (writes > 0) log.lastWriteAt = to;
  if (stage === 'copying') return;
  const oldest = log.unsent.at(0);
  if (log.sendsMBs > 0) log.lastCopyAt = Math.max(log.lastCopyAt!, clock.last(oldest?.from ?? to, cycleMs));
  if (to === closing && oldest && oldest.snapshotAt! <= closing - cycleMs) log.missed += 1;
  countFromPeriod(log, clock);
};

/** Skips the cycles in which only the time can change, so that a year costs as little as a minute. */
const skip = (replica: LoggedReplica, log: Log, clock: Clock, until: SimMs): void => {
  const cycleMs = replica.frequencySeconds * SECOND;
  const lastButTwo = clock.last(until, cycleMs) - 2 * cycleMs;
  if (lastButTwo <= log.at + 2 * cycleMs || replica.stage === 'copying') return;
  if (log.sendsMBs === 0 && log.load.iops === 0)
    log.at =
      log.unsent.length === 0 ? lastButTwo : Math.max(log.at, clock.last(until, PERIOD.ms, PERIOD.from));
  else if (keepsUp({ ...replica, log }, clock)) Object.assign(log, { at: lastButTwo, unsent: [] });
  countFromPeriod(log, clock);
};

/**
 * Advances `log` in a stage without logs. Only the amount of the differences matters then, so they are kept as one
 * closed log.
 */
const advanceDifferences = (
  { stage, paused, obstacle }: LoggedReplica,
  log: Log,
  clock: Clock,
  until: SimMs,
): void => {
  if (stage === 'comparing' && paused === null && obstacle === null)
    log.compareMs = Math.max(0, log.compareMs - (until - log.at));
  if (log.load.iops > 0) log.lastWriteAt = until;
  while (log.at < until) {
    const to = log.load.iops === 0 ? until : Math.min(until, clock.next(log.at, HOUR, HOUR / 2));
    advanceBacklog(log, {
      to,
      writesMBs: clock.writesAt(log.load, (log.at + to) / 2),
      sendsMBs: 0,
      snapshotAt: 0,
    });
  }
};

/** Returns the log as of `until`. With `stopsAt`, no step is skipped, and the first log that it accepts is returned. */
export const logAt = (
  replica: LoggedReplica,
  clock: Clock,
  until: SimMs,
  stopsAt?: (log: ReplicaLog) => boolean,
): ReplicaLog => {
  if (replica.log.at >= until) return replica.log;
  const log: Log = { ...replica.log, unsent: [...replica.log.unsent] };
  if (!WITH_LOGS.has(replica.stage)) advanceDifferences(replica, log, clock, until);
  while (log.at < until) {
    if (!stopsAt) skip(replica, log, clock, until);
    if (log.at < until) advanceStep(replica, log, clock, until);
    if (stopsAt?.(log)) break;
  }
  return log;
};

/** Closes the open log now, instead of at the end of its cycle. */
export const withClosedLog = (log: ReplicaLog): ReplicaLog => ({
  ...log,
  unsent: log.unsent.map((it) => ({ ...it, snapshotAt: Math.min(it.snapshotAt!, log.at) })),
});

/** Returns how many logs have closed since the count began. */
export const cyclesOf = ({ frequencySeconds, log }: LoggedReplica, clock: Clock): number => {
  const cycleMs = frequencySeconds * SECOND;
  return Math.max(0, (clock.last(log.at, cycleMs) - clock.last(log.countedFrom, cycleMs)) / cycleMs);
};

/** Returns the start of the period in which the cycles at `at` are counted. */
export const periodStart = (clock: Clock, at: SimMs): SimMs => clock.last(at, PERIOD.ms, PERIOD.from);

/** R-1805: returns the instants of the recovery points, the latest first. There are none without a usable copy. */
export const recoveryPointTimesOf = (
  { recoveryPoints, pointsFrom, log: { lastCopyAt } }: Pick<Replica, 'recoveryPoints' | 'pointsFrom' | 'log'>,
  clock: Clock,
): SimMs[] => {
  if (lastCopyAt === null) return [];
  const newest = clock.last(lastCopyAt, HOUR);
  const hourly = Array.from({ length: recoveryPoints }, (_, i) => newest - i * HOUR);
  return [lastCopyAt, ...hourly.filter((at) => at >= pointsFrom)];
};

/** R-1803: returns the time from a recovery point to the last write, without idle periods. */
export const workSince = ({ lastWriteAt, idle = [] }: ReplicaLog, pointAt: SimMs): SimMs =>
  idle.reduce(
    (ms, { from, to }) => ms - Math.max(0, Math.min(to, lastWriteAt) - Math.max(from, pointAt)),
    Math.max(0, lastWriteAt - pointAt),
  );

/** A gap up to this length, such as a restart, still counts as work that a copy lacks. */
const RESTART_MS = 15 * MINUTE;

/**
 * Returns the idle periods, including the one that ends now. The log must be up to the instant at which the primary
 * writes again. For a former primary every gap counts, because it has only the work that it really did since the
 * failover.
 */
export const idleUntilNow = (
  { idle = [], lastWriteAt, lastCopyAt, at }: ReplicaLog,
  isFormer: boolean,
): ReplicaLog['idle'] =>
  [...idle, { from: Math.max(lastWriteAt, idle.at(-1)?.to ?? lastWriteAt), to: at }].filter(
    ({ from, to }) =>
      to - from > (isFormer ? 0 : RESTART_MS) && to > (lastCopyAt ?? at) - MAX_RECOVERY_POINTS * HOUR,
  );
