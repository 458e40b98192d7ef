/**
 * The points of a backup store. They are calculated from its schedule, so a backup costs no event and no queue entry
 * (R-2101).
 */
import { timeOfDay } from '../clusters/failback.ts';
import type { ArrayId } from '../ids.ts';
import { HOUR, MINUTE, type SimMs } from '../units.ts';
import type { BackupPause, BackupStore, LostPoints } from './stores.ts';

type Schedule = Readonly<Pick<BackupStore, 'firstAt' | 'everyHours'>>;

export type StoreHistory = Schedule & {
  readonly keep: number;
  readonly lost: readonly Readonly<LostPoints>[];
  readonly pauses: readonly Readonly<BackupStore['pauses'][number]>[];
};

export type StoreClock = { readonly startsAt: string; readonly now: SimMs };

/** What the points of one machine depend on: its arrays, when it had no files, and since when it exists. */
export type BackedUpMachine = {
  readonly arrays?: readonly ArrayId[];
  readonly pauses?: readonly Readonly<BackupPause>[];
  readonly createdAt?: SimMs | undefined;
};

export const intervalOf = ({ everyHours }: Pick<Schedule, 'everyHours'>): SimMs =>
  Math.round(everyHours * HOUR);

/** Returns the last scheduled time up to `at`. The schedule also applies before the start, so it may be negative. */
export const lastScheduled = (store: Schedule, startsAt: string, at: SimMs): SimMs => {
  const [hours, minutes] = store.firstAt.split(':').map(Number);
  const first = hours * HOUR + minutes * MINUTE - timeOfDay(startsAt);
  return first + Math.floor((at - first) / intervalOf(store)) * intervalOf(store);
};

export const isAmongLost = ({ after, until }: Pick<LostPoints, 'after' | 'until'>, at: SimMs): boolean =>
  at <= until && at > (after ?? -Infinity);

/** Yields the times of the points that the retention has kept, newest first, even if a disaster has destroyed them. */
export function* writtenPoints(
  store: StoreHistory,
  { startsAt, now }: StoreClock,
  { arrays = [], pauses: own = [], createdAt = -Infinity }: BackedUpMachine = {},
): Generator<SimMs, void> {
  const pauses = [...store.pauses.filter(({ array }) => !array || arrays.includes(array)), ...own];
  const pauseAt = (at: SimMs) => pauses.find(({ from, to }) => from < at && at < (to ?? Infinity));
  for (let [at, count] = [lastScheduled(store, startsAt, now), 0]; count < store.keep && at > createdAt;) {
    const pause = pauseAt(at);
    if (!pause) yield at;
    count += Number(!pause);
    at = pause ? lastScheduled(store, startsAt, pause.from) : at - intervalOf(store);
  }
}

/** Yields the times of a store's points, newest first. Without `machine`, of one that has always worked. */
export const eachPoint = (
  store: StoreHistory,
  clock: StoreClock,
  machine?: BackedUpMachine,
): IteratorObject<SimMs> =>
  writtenPoints(store, clock, machine).filter((at) => !store.lost.some((lost) => isAmongLost(lost, at)));

export const pointsOf = (store: StoreHistory, clock: StoreClock, machine?: BackedUpMachine): SimMs[] =>
  eachPoint(store, clock, machine).toArray();
