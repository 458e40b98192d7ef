/** The API that rules are written against: a read-only world, and the context that changes it. */
import type { SimEventName } from '../../domain/events.ts';
import type { AnyId, CauseId, SimEventId, Ids } from '../../domain/ids.ts';
import type { EntityOf, IdOf, Kind } from '../../domain/records.ts';
import type { Priority } from './priority.ts';
import type { RandomStream } from './random.ts';
import type { IdsWith, RuleIds, RuleName } from './rule-ids.ts';
import type { TimerOwner, World } from './world.ts';

export type DeepReadonly<T> = T extends (infer E)[]
  ? readonly DeepReadonly<E>[]
  : T extends object
    ? { readonly [K in keyof T]: DeepReadonly<T[K]> }
    : T;

/** The world with read-only entities. To change one, a rule must call `ctx.edit`. */
export type ReadWorld = {
  readonly [K in keyof World]: K extends Kind
    ? Readonly<Record<string, DeepReadonly<EntityOf<K>>>>
    : World[K];
};

/** The requests that a lower level can make of a higher one. The wiring maps each to a rule. */
export type RequestName =
  | 'vmOnline'
  | 'vmOffline'
  | 'vmStop'
  | 'vmTerminate'
  | 'volumeAccess'
  | 'volumeOpens'
  | 'liveFailback'
  | 'filesFollow'
  | 'transferWaits';

/**
 * Everything that a rule can do. `cause` is the event (or 0) that led to the rule. The events and queue entries that
 * the rule creates inherit that cause unless it passes another.
 */
export type Ctx = {
  readonly world: ReadWorld;
  readonly cause: CauseId;
  /** Returns an entity for writing and marks it as changed. This is the only way to modify one. */
  edit<K extends Kind>(kind: K, id: IdOf<K>): EntityOf<K>;
  add<K extends Kind>(kind: K, entity: EntityOf<K>): void;
  remove<K extends Kind>(kind: K, id: IdOf<K>): void;
  /** Requests that the frozen virtual machines be recorded at the end of this instant. */
  watchFreezes(because: SimEventId): void;
  /** Drops all queue entries that refer to an object. */
  discard(id: AnyId): void;
  /** Returns the next unused id number for a prefix. */
  newNumber(prefix: string): number;
  /** Records an event and queues its subscribers at the current time. */
  emit(
    eventName: SimEventName,
    ids: Ids,
    options?: { data?: Record<string, string | number>; cause?: CauseId },
  ): SimEventId;
  /**
   * Queues a rule of a higher level at the current time. Lower levels may not import higher ones, so the wiring maps
   * each request to its rule.
   */
  request(what: RequestName, ids: Ids, cause?: CauseId): void;
  /**
   * Queues a rule to run after `ms`. With an `owner`, the entry becomes that entity's timer, and runs only if the timer
   * has not been replaced or cleared by then.
   */
  after<N extends RuleName>(
    ms: number,
    rule: N,
    ids: IdsWith<RuleIds[N]>,
    options: { class: Priority; owner?: TimerOwner; cause?: CauseId },
  ): void;
  /** Draws a number in [0, 1) that depends only on the seed, the stream, the id and the count of earlier draws for them. */
  draw(stream: RandomStream, id: AnyId): number;
};

/** One step of the simulation. `K` names the ids that it needs. */
export type Rule<K extends keyof Ids = never> = (ctx: Ctx, ids: IdsWith<K>) => void;

/** Some rules by name. A rule fits its name only if it needs no other ids than `RuleIds` lists. */
export type Rules = { [N in RuleName]?: Rule<RuleIds[N]> };
