/** Decides, event by event, how long the consequences of an action go on. */
import type { SimEvent, SimEventName } from '../../../domain/events.ts';
import { isActionEvent } from '../../../domain/film/film.ts';
import type { SimEventId } from '../../../domain/ids.ts';
import { DAY, MINUTE, type SimMs } from '../../../domain/units.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { recoveryReachOf } from './recovery.ts';

/** Longer than any wait for a timer that follows from an action: a host may take 20 min to shut down. */
export const QUIET_MS = 30 * MINUTE;

/** People who wait for an administrator should not also have to sit through a timeout that is longer than this. */
const REST_MS = 10 * MINUTE;

/** A job or a copy can be silent for much longer. */
const QUIET_WORK_MS = DAY;

/** Work without a job, by the event that begins it, with the events that end it. */
const LONG_WORK: Partial<Record<SimEventName, readonly SimEventName[]>> = {
  poolRepairStarted: ['poolVolumeHealthy', 'poolRepairSuspended', 'poolVolumeDetached'],
  replicaCopying: ['replicaCopied', 'replicaInterrupted', 'replicaSuspended', 'replicaStopped'],
  replicaComparing: ['replicaCompared', 'replicaInterrupted', 'replicaSuspended', 'replicaStopped'],
  replicationResumed: ['replicationResynchronized', 'replicationInterrupted'],
  mergeStarted: ['mergeCompleted', 'mergeInterrupted', 'mergeNeedsRoom'],
};

/** Later attempts, and reports that a state has lasted. Nobody who watches would wait for them, or for what they start. */
const AFTERTHOUGHTS: ReadonlySet<SimEventName> = new Set<SimEventName>([
  'groupRetried',
  'resourceRetried',
  'witnessRetried',
  'replicaRetries',
  'replicaFallsBehind',
  'replicaLogsGrew',
  'replicaNeedsResync',
  'quarantineEnded',
  'failbackWindowOpened',
  'memoryFilesGrew',
  'disksGrew',
  'volumeBalanced',
]);

export class Activity {
  /** The last event that belongs to the action. */
  last: SimEvent;
  /** The last event before the first long silence since the last action; null if there was none. */
  beforeRest: SimEvent | null = null;
  readonly #world: World;
  readonly #seen = new Set<string>();
  readonly #unrelated = new Set<SimEventId>();
  #awaited: (readonly SimEventName[])[] = [];
  /** The work on a disaster is silent for weeks, but knows when it goes on. */
  #recoveryUntil = 0;

  constructor(world: World, action: SimEvent) {
    this.#world = world;
    this.last = action;
  }

  /** The latest time at which an event can still belong to the action. */
  get reach(): SimMs {
    const { at } = this.last;
    const ofWork = this.#awaited.length > 0 ? Infinity : Math.max(this.#jobEnd, at + QUIET_MS);
    return Math.max(this.#recoveryUntil, Math.min(at + QUIET_WORK_MS, ofWork));
  }

  /** When the jobs that had started by the last event end. */
  get #jobEnd(): SimMs {
    return allOf(this.#world.jobs).reduce(
      (end, { startedAt, endedAt }) => (startedAt <= this.last.at ? Math.max(end, endedAt ?? Infinity) : end),
      0,
    );
  }

  /** To be called whenever the world has changed. */
  noteWork(): void {
    this.#recoveryUntil = Math.max(this.#recoveryUntil, recoveryReachOf(this.#world));
  }

  note(event: SimEvent): void {
    if (isActionEvent(event)) {
      this.#seen.clear();
      this.beforeRest = null;
    } else if (!this.#follows(event)) return;
    else if (event.at > this.last.at + REST_MS && event.at > this.#jobEnd) this.beforeRest ??= this.last;
    this.last = event;
    this.#awaited = this.#awaited.filter((ends) => !ends.includes(event.kind));
    const ends = LONG_WORK[event.kind];
    if (ends) this.#awaited.push(ends);
  }

  /** A flapping part repeats its events forever, so only the first of each counts. */
  #follows({ id, at, cause, kind, ids }: SimEvent): boolean {
    if (cause === 0 || AFTERTHOUGHTS.has(kind) || this.#unrelated.has(cause)) {
      this.#unrelated.add(id);
      return false;
    }
    // The job of a migration ends with a refresh of the manager's data, which changes nothing.
    if (kind === 'jobCompleted' && this.#world.jobs[ids.job!]?.migration) return false;
    if (at > this.last.at + QUIET_MS && at > this.reach) return false;
    const { component: _, flow: __, ...lasting } = ids;
    const key = `${kind} ${Object.values(lasting).join()}`;
    return !this.#seen.has(key) && Boolean(this.#seen.add(key));
  }
}
