/**
 * The points of a backup store. They are calculated from its schedule, so a backup costs no event and no queue entry
 * (R-2101).
 */
import { WEEKDAYS } from '../business-figures/working-hours.ts';
import { timeOfDay, twoDigitsAt } from '../clusters/failback.ts';
import type { ArrayId, VmId } from '../ids.ts';
import { daysIntoMonth, localMs, weekdayOf } from '../load/curves.ts';
import { DAY, HOUR, MINUTE, type SimMs } from '../units.ts';
import { pointCountOf, type BackupPause, type BackupStore, type LostPoints } from './stores.ts';

type Schedule = Readonly<Pick<BackupStore, 'firstAt' | 'weekday' | 'everyHours'>>;

type WithLogs = Schedule & {
  readonly logs: { readonly everyMinutes: number; readonly machines: readonly VmId[] } | null;
};

export type StoreHistory = WithLogs &
  Readonly<Pick<BackupStore, 'keepDays' | 'keepWeekly' | 'keepMonthly'>> & {
    readonly lost: readonly Readonly<LostPoints>[];
    readonly pauses: readonly Readonly<BackupStore['pauses'][number]>[];
  };

export type StoreClock = { readonly startsAt: string; readonly now: SimMs };

/** What the points of one machine depend on. With its `id`, they include its log backups. */
export type BackedUpMachine = {
  readonly id?: VmId | undefined;
  readonly arrays?: readonly ArrayId[];
  /** When it had no files. */
  readonly pauses?: readonly Readonly<BackupPause>[];
  readonly createdAt?: SimMs | undefined;
};

const WEEK = 7 * DAY;

export const intervalOf = ({ everyHours }: Pick<Schedule, 'everyHours'>): SimMs =>
  Math.round(everyHours * HOUR);

const dayOf = (startsAt: string, at: SimMs): number => Math.floor((localMs(startsAt) + at) / DAY);

/** Returns the last scheduled time up to `at`. The schedule also applies before the start, so it may be negative. */
export const lastScheduled = (store: Schedule, startsAt: string, at: SimMs): SimMs => {
  const [hours, minutes] = [twoDigitsAt(store.firstAt, 0), twoDigitsAt(store.firstAt, 3)];
  const days = store.weekday ? WEEKDAYS.indexOf(store.weekday) - weekdayOf(dayOf(startsAt, 0)) : 0;
  const first = days * DAY + hours * HOUR + minutes * MINUTE - timeOfDay(startsAt);
  return first + Math.floor((at - first) / intervalOf(store)) * intervalOf(store);
};

/** Returns the schedule on which a store takes points of a machine: that of its logs, if they are more frequent. */
export const scheduleFor = (store: WithLogs, vm: VmId | undefined): Schedule => {
  const { firstAt, weekday, everyHours, logs } = store;
  return vm && logs?.machines.includes(vm) && logs.everyMinutes / 60 < everyHours
    ? { firstAt, weekday, everyHours: logs.everyMinutes / 60 }
    : store;
};

/** For each retention beyond the days: how many days of its period lie before a date, and its shortest length. */
const PERIODS = {
  keepWeekly: { daysBefore: weekdayOf, ms: WEEK },
  keepMonthly: { daysBefore: daysIntoMonth, ms: 4 * WEEK },
};
const LONG_TERMS = ['keepWeekly', 'keepMonthly'] as const;

const periodStartOf = (term: keyof typeof PERIODS, startsAt: string, at: SimMs): SimMs => {
  const day = dayOf(startsAt, at);
  return (day - PERIODS[term].daysBefore(day)) * DAY - localMs(startsAt);
};

/** Returns the earliest time at which the retention removes a point. */
export const expiryOf = (store: StoreHistory, startsAt: string, at: SimMs): SimMs =>
  Math.max(
    lastScheduled(store, startsAt, at) + pointCountOf(store) * intervalOf(store),
    ...LONG_TERMS.flatMap((term) =>
      store[term] > 0 &&
      lastScheduled(store, startsAt, at) === at &&
      periodStartOf(term, startsAt, at + intervalOf(store)) > at
        ? at + store[term] * PERIODS[term].ms
        : [],
    ),
  );

export const isAmongLost = ({ after, until }: Pick<LostPoints, 'after' | 'until'>, at: SimMs): boolean =>
  at <= until && at > (after ?? -Infinity);

/** Returns a function that finds the last point of a schedule up to a time, outside all pauses. */
const lastWrittenBy = (store: StoreHistory, startsAt: string, machine: BackedUpMachine) => {
  const { arrays = [], pauses: own = [] } = machine;
  const pauses = [...store.pauses.filter(({ array }) => !array || arrays.includes(array)), ...own];
  const lastWritten = (schedule: Schedule, until: SimMs): SimMs => {
    const at = lastScheduled(schedule, startsAt, until);
    const pause = pauses.find(({ from, to }) => from < at && at < (to ?? Infinity));
    return pause ? lastWritten(schedule, pause.from) : at;
  };
  return lastWritten;
};

/** The retention counts points, so it removes none while none are added. */
const longTermPoints = (store: StoreHistory, { startsAt, now }: StoreClock, machine: BackedUpMachine) => {
  const lastWritten = lastWrittenBy(store, startsAt, machine);
  const points = new Set<SimMs>();
  for (const term of LONG_TERMS)
    for (let [at, count] = [lastWritten(store, now), 0]; count < store[term]; count += 1) {
      at = lastWritten(store, periodStartOf(term, startsAt, at) - 1);
      points.add(at);
    }
  return [...points].sort((a, b) => b - a);
};

/**
 * Yields the times of a store's points, newest first. Without `machine`, of one that has always worked. A log backup
 * needs the backup before it.
 */
export function* eachPoint(
  store: StoreHistory,
  clock: StoreClock,
  machine: BackedUpMachine = {},
): Generator<SimMs, void> {
  const lastWritten = lastWrittenBy(store, clock.startsAt, machine);
  const exists = (at: SimMs) =>
    at > (machine.createdAt ?? -Infinity) && !store.lost.some((lost) => isAmongLost(lost, at));
  const finest = scheduleFor(store, machine.id);
  const goneUntil = store.lost.reduce(
    (last, lost) => (lost.after === null ? Math.max(last, lost.until) : last),
    machine.createdAt ?? -Infinity,
  );
  let until = clock.now;
  for (let left = pointCountOf(store); left > 0; left -= 1) {
    if (until <= goneUntil) return;
    const base = lastWritten(store, until);
    if (exists(base)) {
      for (let at = lastWritten(finest, until); at > base; at = lastWritten(finest, at - 1))
        if (exists(at)) yield at;
      yield base;
    }
    until = base - 1;
  }
  yield* longTermPoints(store, clock, machine).filter((at) => at <= until && exists(at));
}

export const pointsOf = (store: StoreHistory, clock: StoreClock, machine?: BackedUpMachine): SimMs[] =>
  eachPoint(store, clock, machine).toArray();

/** Returns the time of the point that a store has written last, even if a disaster has destroyed it. */
export const newestWritten = (store: StoreHistory, { startsAt, now }: StoreClock): SimMs =>
  lastWrittenBy(store, startsAt, {})(store, now);

/** Whether a store keeps more than its newest point. */
export const keepsOlderPoints = (store: StoreHistory): boolean =>
  pointCountOf(store) + store.keepWeekly + store.keepMonthly > 1;
