/** The discrete-event loop. It runs queued rules in order of time and priority, and implements the `Ctx` that they use. */
import type { SimEvent, SimEventName } from '../../domain/events.ts';
import type { CauseId, SimEventId, Ids } from '../../domain/ids.ts';
import type { SimMs } from '../../domain/units.ts';
import { IN_POOL, POOL_TEXTS } from '../../domain/pools/wording.ts';
import { ON_ESX } from '../../domain/vmware/wording.ts';
import type { Changed, Removed } from '../../protocol/frames.ts';
import { changeSetOf, noteChanged, noteRemoved, newChangeSets, takeChangeSets } from './changes.ts';
import type { RequestName, Ctx, Rule, Rules } from './context.ts';
import { editListenersOf } from './edit-listeners.ts';
import { invalidateTable, readAll } from './small-tables.ts';
import { eventsSince, trimHistory, noteEvent } from './history.ts';
import { indexesOf, noteForIndexes } from './indexes.ts';
import { invariant } from './invariant.ts';
import {
  comesBefore,
  dropWhere,
  first,
  isQueueEmpty,
  newQueue,
  pop,
  push,
  UNRANKED,
  type TieBreaker,
} from './queue.ts';
import type { Priority } from './priority.ts';
import { keyedRandom } from './random.ts';
import type { RuleName } from './rule-ids.ts';
import { numberOf, type QueueEntry, type World } from './world.ts';

/**
 * A rule that an event triggers. `when` filters out events that do not concern it, which saves a queue entry.
 * `synchronous` runs it immediately, and is only for rules that update a record and emit nothing, so that their order
 * cannot be observed.
 */
type Subscriber = {
  rule: RuleName;
  class: Priority;
  when?: (world: World, ids: Ids) => boolean;
  synchronous?: true;
};

export type FreezeWatch = {
  after: ReadonlySet<SimEventName>;
  /** Runs at the end of an instant in which one of the `after` events was emitted, or in which a machine is frozen. */
  note: (ctx: Ctx, lastEventId: SimEventId) => void;
  /** Runs after that, at the end of every instant of a datacenter that has a guest cluster. */
  noteApplications: (ctx: Ctx) => void;
};

/** The rules by name, the subscribers of each event, and the rule for each request. */
export type Wiring = {
  rules: Readonly<Rules>;
  subscribers: Readonly<Partial<Record<SimEventName, readonly Subscriber[]>>>;
  /** Subscribers to every event, active once a world has had a replica. */
  globalSubscribers?: readonly Subscriber[];
  freezeWatch?: FreezeWatch;
  requests: Readonly<Record<RequestName, { rule: RuleName; class: Priority }>>;
};

/** No real instant runs this many rules. Beyond it, rules must be triggering each other forever. */
const MAX_PER_INSTANT = 4_000_000;

/** Returns a number in [0, 1) for a draw. A forecast uses a different source than the datacenter. */
export type RandomSource = typeof keyedRandom;

export type Kernel = {
  readonly ctx: Ctx;
  /** Runs code from outside the queue, with the given cause. */
  as<T>(cause: CauseId, act: (ctx: Ctx) => T): T;
  /** Processes everything due up to and including `at`, and sets the time to `at`. */
  runUntil(at: SimMs): void;
  /** Processes everything due at the current time. */
  settle(): void;
  takeChanges(): { changed: Changed; removed: Removed; events: SimEvent[] };
};

/** Returns a function that ranks an entry by its node and group numbers, which break ties within an instant. */
export const tieBreakerIn = (world: World): TieBreaker => {
  const nodeNumber = (ids: Ids): number => {
    if (ids.node !== undefined) return world.nodes[ids.node]?.number ?? 0;
    if (ids.host === undefined) return 0;
    const node = world.hosts[ids.host]?.node;
    return node ? world.nodes[node].number : numberOf(ids.host);
  };
  const groupNumber = ({ group, vm }: Ids): number => {
    const id = group ?? (vm === undefined ? null : world.vms[vm].group);
    return id === null ? 0 : numberOf(id);
  };
  return (entry) => {
    entry.node = nodeNumber(entry.ids);
    entry.group = groupNumber(entry.ids);
  };
};

/**
 * Whether an event concerns ESX. This is stored with the event, because a virtual machine may be converted later. A
 * guest cluster logs its own Windows events.
 */
const isAboutEsx = ({ vms, hosts }: World, { vm, host, guestCluster }: Ids): boolean =>
  guestCluster === undefined && Boolean(vm === undefined ? host && hosts[host]?.esx : vms[vm]?.esx);

/** Creates the kernel for a world. `lazyRules` supplies the rules that the wiring lacks. */
export const createKernel = (
  world: World,
  wiring: Wiring,
  lazyRules: () => Wiring['rules'],
  random: RandomSource = keyedRandom,
): Kernel => {
  const changeSets = newChangeSets(world);
  /**
   * `takeChanges` has not yet returned the events from this id on. `putAside` holds earlier untaken events, saved
   * before the history was trimmed.
   */
  let firstUntakenId = world.nextFact;
  let putAside: readonly SimEvent[] = [];
  const newEvents = (): SimEvent[] => eventsSince(world.history, firstUntakenId);
  /**
   * Entries for the current instant have a separate heap, which is empty once the instant has settled. Most are popped
   * right away, and so avoid sifting through all later entries. A single entry is held in `alone`, without a heap.
   */
  const present = newQueue();
  let alone: QueueEntry | null = null;
  // With this many keys, a Map is faster than an object.
  const rules = new Map(Object.entries(wiring.rules));
  const subscribersByEvent = new Map(Object.entries(wiring.subscribers));

  const listeners = editListenersOf(world);
  const indexes = indexesOf(world, (kind) => changeSetOf(changeSets, kind).changed);
  const nextTurn = (isRunning: boolean): void => {
    indexes.turn += 1;
    indexes.isRunning = isRunning;
  };
  /** Without an ESX host, `emit` can skip looking up each event's machine or host. */
  let hasEsx = readAll(world.hosts).some(({ esx }) => esx);

  const { freezeWatch } = wiring;
  /** The last event of this instant that may have paused or resumed I/O. */
  let storageEventId: SimEventId | null = null;

  const tieBreaker = tieBreakerIn(world);
  const put = (entry: QueueEntry): void => {
    if (entry.at !== world.now) return push(world.queue, entry, tieBreaker);
    if (alone === null && isQueueEmpty(present)) {
      alone = entry;
      return;
    }
    if (alone !== null) push(present, alone, tieBreaker);
    alone = null;
    push(present, entry, tieBreaker);
  };
  const newSeq = (): number => {
    world.nextSeq += 1;
    return world.nextSeq - 1;
  };
  /** Queues the subscribers of an event, or the rule of a request, at the current time. */
  const putAll = (subscribers: readonly Subscriber[], ids: Ids, why: CauseId): void => {
    for (const { rule, class: priority, when, synchronous } of subscribers) {
      if (when !== undefined && !when(world, ids)) continue;
      if (synchronous === undefined)
        put({
          at: world.now,
          class: priority,
          node: UNRANKED,
          group: UNRANKED,
          seq: newSeq(),
          rule,
          ids,
          cause: why,
          owner: null,
        });
      else runRule(rule, ids, why);
    }
  };

  // `cause` is a plain field, because an accessor makes the JIT compiler deoptimize this object, which every rule uses.
  const ctx: { -readonly [K in keyof Ctx]: Ctx[K] } = {
    world: world as Ctx['world'],
    cause: 0,
    edit: (kind, id) => {
      const changeSet = changeSetOf(changeSets, kind);
      const entity = changeSet.table[id];
      // The message is built only on failure, because this is the hottest line of the engine.
      if (entity === undefined) invariant(false, `${kind} has no ${id}`);
      for (const listener of listeners) listener(kind, entity, indexes.turn);
      noteForIndexes(indexes, kind, id);
      noteChanged(changeSet, entity, id);
      return entity;
    },
    add: (kind, entity) => {
      const changeSet = changeSetOf(changeSets, kind);
      const { id } = entity;
      changeSet.table[id] = entity;
      invalidateTable(changeSet.table);
      noteForIndexes(indexes, kind, id);
      if (kind === 'hosts') hasEsx = readAll(world.hosts).some(({ esx }) => esx) || hasEsx;
      noteChanged(changeSet, entity, id);
    },
    remove: (kind, id) => {
      const changeSet = changeSetOf(changeSets, kind);
      delete changeSet.table[id];
      invalidateTable(changeSet.table);
      noteForIndexes(indexes, kind, id);
      noteRemoved(changeSet, id);
    },
    watchFreezes: (because) => {
      storageEventId = because;
    },
    discard: (id) => {
      const namesIt = ({ ids, owner }: QueueEntry) => {
        for (const key in ids) if (ids[key as keyof Ids] === id) return true;
        return owner?.id === id;
      };
      if (alone !== null && namesIt(alone)) alone = null;
      for (const queue of [world.queue, present]) dropWhere(queue, namesIt, tieBreaker);
    },
    newNumber: (prefix) => {
      const n = (world.nextId[prefix] ?? 0) + 1;
      world.nextId[prefix] = n;
      return n;
    },
    emit: (kind, ids, options) => {
      const id = world.nextFact;
      world.nextFact += 1;
      const why = options?.cause ?? ctx.cause;
      const isInPool = ids.lun !== undefined && kind in POOL_TEXTS && world.luns[ids.lun].inPool;
      const wording = isInPool ? IN_POOL : hasEsx && isAboutEsx(world, ids) && ON_ESX;
      const data = wording ? { ...options?.data, ...wording } : options?.data;
      const event: SimEvent =
        data === undefined
          ? { id, at: world.now, cause: why, kind, ids }
          : { id, at: world.now, cause: why, kind, ids, data };
      const { history } = world;
      noteEvent(history, event);
      if (id >= history.cutAt) {
        putAside = putAside.concat(newEvents());
        firstUntakenId = world.nextFact;
        trimHistory(world);
      }
      if (freezeWatch?.after.has(kind)) storageEventId = id;
      const subscribers = subscribersByEvent.get(kind);
      if (subscribers) putAll(subscribers, ids, id);
      if (world.nextId.replica && wiring.globalSubscribers) putAll(wiring.globalSubscribers, ids, id);
      return id;
    },
    request: (what, ids, why) => putAll([wiring.requests[what]], ids, why ?? ctx.cause),
    after: (ms, rule, ids, options) => {
      if (!Number.isInteger(ms) || ms < 0)
        invariant(false, `a wait is a whole number of ms, not ${ms} (${rule})`);
      const owner = options.owner ?? null;
      const seq = newSeq();
      put({
        at: world.now + ms,
        class: options.class,
        node: UNRANKED,
        group: UNRANKED,
        seq,
        rule,
        ids,
        cause: options.cause ?? ctx.cause,
        owner,
      });
      if (owner) ctx.edit(owner.kind, owner.id).timer = seq;
    },
    draw: (stream, id) => {
      const drawn = (world.ordinals[stream] ??= []);
      const number = numberOf(id);
      // Fills the gaps, because array holes would not survive being stored in a file.
      while (drawn.length <= number) drawn.push(0);
      const ordinal = drawn[number];
      drawn[number] = ordinal + 1;
      return random(world.seed, stream, id, ordinal);
    },
  };

  /**
   * Clears the owner's timer for an entry that is due. Returns false if the entry is stale: the timer was replaced or
   * cleared, or the owner is gone.
   */
  const claim = (owner: NonNullable<QueueEntry['owner']>, seq: number): boolean => {
    const changeSet = changeSetOf(changeSets, owner.kind);
    const entity = changeSet.table[owner.id];
    if (entity === undefined || entity.timer !== seq) return false;
    for (const listener of listeners) listener(owner.kind, entity, indexes.turn);
    noteForIndexes(indexes, owner.kind, owner.id);
    noteChanged(changeSet, entity, owner.id);
    entity.timer = null;
    return true;
  };

  const runRule = (name: string, ids: Ids, why: CauseId): void => {
    // Stored entries and subscribers carry untyped ids, so the kernel cannot check them against `RuleIds`.
    const rule = (rules.get(name) ?? lazyRules()[name as RuleName]) as Rule | undefined;
    if (rule === undefined) invariant(false, `no rule is called ${name}`);
    const { cause } = ctx;
    ctx.cause = why;
    rule(ctx, ids);
    ctx.cause = cause;
  };

  const process = (entry: QueueEntry): void => {
    nextTurn(true);
    if (entry.owner === null || claim(entry.owner, entry.seq)) runRule(entry.rule, entry.ids, entry.cause);
  };

  /** Removes and returns the first entry that is due up to `at`, or null. */
  const takeFirst = (at: SimMs): QueueEntry | null => {
    const { queue } = world;
    const waited = isQueueEmpty(queue) ? null : first(queue);
    const next = alone ?? (isQueueEmpty(present) ? null : first(present));
    if (next === null) return waited !== null && waited.at <= at ? pop(queue, tieBreaker) : null;
    // An entry that was scheduled earlier may be due at this same instant.
    if (waited !== null && waited.at === world.now && comesBefore(waited, next, tieBreaker))
      return pop(queue, tieBreaker);
    if (alone === null) return pop(present, tieBreaker);
    alone = null;
    return next;
  };

  const endInstant = (): void => {
    if (storageEventId !== null || world.outages.frozenVms)
      freezeWatch?.note(ctx, storageEventId ?? world.nextFact - 1);
    storageEventId = null;
    if (world.nextId.guestCluster) freezeWatch?.noteApplications(ctx);
  };

  const runUntil = (at: SimMs): void => {
    invariant(at >= world.now, 'simulated time never goes back (I-25)');
    let entriesThisInstant = 0;
    for (let entry = takeFirst(at); entry !== null; entry = takeFirst(at)) {
      if (entry.at !== world.now) {
        invariant(entry.at > world.now, 'no entry lies in the past (I-25)');
        endInstant();
        world.now = entry.at;
        entriesThisInstant = 0;
      }
      entriesThisInstant += 1;
      invariant(entriesThisInstant <= MAX_PER_INSTANT, 'an instant comes to an end');
      process(entry);
    }
    nextTurn(true);
    endInstant();
    nextTurn(false);
    world.now = at;
  };

  return {
    ctx,
    as: (why, act) => {
      nextTurn(true);
      ctx.cause = why;
      try {
        return act(ctx);
      } finally {
        nextTurn(false);
        ctx.cause = 0;
      }
    },
    runUntil,
    settle: () => runUntil(world.now),
    takeChanges: () => {
      const events = putAside.concat(newEvents());
      firstUntakenId = world.nextFact;
      putAside = [];
      return { ...takeChangeSets(changeSets), events };
    },
  };
};
