/**
 * The event history, which is limited in size. An event that something still refers to is kept with its whole chain of
 * causes. So is the eviction of a node, which preserves the node's name.
 */
import { countBefore } from '../../../lib/binary-search.ts';
import type { SimEvent } from '../../domain/events.ts';
import type { SimEventId } from '../../domain/ids.ts';
import type { Outage, Vm } from '../../domain/records/virtual-machines.ts';
import { allOf } from './small-tables.ts';
import { listOf } from './list.ts';
import type { World } from './world.ts';

/**
 * The events, oldest first. Recent events are stored in fixed-size blocks with consecutive ids, because reallocating
 * one large array as it grows costs more than all other work on it.
 */
export type History = {
  /** Events from before the blocks that are still referenced, sorted by id. */
  older: SimEvent[];
  /** The id of the first event in the blocks. */
  from: SimEventId;
  /** All blocks but the last are full. */
  blocks: SimEvent[][];
  /** The history is trimmed when the event with this id is emitted. */
  cutAt: SimEventId;
};

/** A block holds 2 ** BLOCK_BITS events. */
const BLOCK_BITS = 10;
const BLOCK = 1 << BLOCK_BITS;

export const newHistory = (): History => ({ older: [], from: 1, blocks: [listOf()], cutAt: 0 });

/** Builds a history from events, oldest first. The final run of consecutive ids goes into blocks. */
export const historyOf = (events: readonly SimEvent[], nextEventId: SimEventId): History => {
  let first = events.length;
  while (first > 0 && events[first - 1].id === nextEventId - (events.length - first) - 1) first -= 1;
  const history: History = {
    ...newHistory(),
    older: events.slice(0, first),
    from: events[first]?.id ?? nextEventId,
  };
  for (const event of events.slice(first)) noteEvent(history, event);
  return history;
};

/** The minimum number of events to keep. A large datacenter keeps at least one per VM. */
const MIN_EVENTS = 4_000;
const machines = (world: World): number => world.nextId.vm ?? 0;
const minEventsToKeep = (world: World): number => Math.max(MIN_EVENTS, machines(world));

/**
 * How much the history may grow between trims. It scales with the number of VMs, as does the cost of finding the
 * referenced events.
 */
const growth = (world: World): number => 4 * Math.max(MIN_EVENTS, machines(world));

/** Appends the next event. */
export const noteEvent = ({ blocks }: History, event: SimEvent): void => {
  const last = blocks[blocks.length - 1];
  if (last.length < BLOCK) last.push(event);
  else {
    const next = listOf<SimEvent>();
    next.push(event);
    blocks.push(next);
  }
};

/** Returns the event with this id, or null if it was dropped. */
export const eventOf = ({ older, from, blocks }: History, id: SimEventId): SimEvent | null => {
  if (id >= from) {
    const index = id - from;
    const block = blocks[index >> BLOCK_BITS];
    return block[index & (BLOCK - 1)];
  }
  const found = older.at(countBefore(older, (it) => it.id < id));
  return found?.id === id ? found : null;
};

/** Returns an event's chain of causes, as far as it is retained, with the root first. */
export const chainOf = (history: History, id: SimEventId): SimEvent[] => {
  const events: SimEvent[] = [];
  for (let event = eventOf(history, id); event !== null; event = eventOf(history, event.cause))
    events.push(event);
  return events.reverse();
};

/** Returns the retained events from this id on. */
export const eventsSince = ({ older, from, blocks }: History, id: SimEventId): SimEvent[] => {
  if (id < from) return older.filter((event) => event.id >= id).concat(...blocks);
  const index = id - from;
  const [first = [], ...more] = blocks.slice(index >> BLOCK_BITS);
  return first.slice(index & (BLOCK - 1)).concat(...more);
};

/** Returns all retained events. */
export const allEvents = (history: History): SimEvent[] => eventsSince(history, 0);

export const hasEvicted = ({ nextId, nodes }: World): boolean => (nextId.node ?? 0) > allOf(nodes).length;

/** Returns the events before `from` that live records still refer to: outages, failures and work in progress. */
const referencedEvents = (world: World, from: SimEventId): Set<SimEventId> => {
  const ids = new Set<SimEventId>();
  const note = (id: SimEventId | null): void => {
    if (id !== null && id < from) ids.add(id);
  };
  const noteEnds = ({ because, endedBy }: Outage, lastEventId: SimEventId): void => {
    note(because);
    note(endedBy ?? lastEventId);
  };
  /** Keeps the current outage and the last unplanned one. A past planned outage needs no explanation. */
  const noteOutage = ({ outage, pastOutages, lastFact }: Pick<Vm, 'outage' | 'pastOutages' | 'lastFact'>) => {
    if (outage) noteEnds(outage, lastFact);
    for (const one of pastOutages) if (!one.planned) return noteEnds(one, lastFact);
  };
  for (const vm of allOf(world.vms)) {
    noteOutage(vm);
    if (vm.phase.kind === 'off') note(vm.phase.because);
    if (vm.queued) note(vm.queued.because);
  }
  for (const cluster of allOf(world.guestClusters)) noteOutage(cluster);
  for (const { power } of allOf(world.hosts)) if (power.kind === 'off') note(power.because);
  for (const { phase } of allOf(world.nodes)) if (phase.kind === 'stopped') note(phase.because);
  for (const { downBecause } of allOf(world.clusters)) note(downBecause);
  for (const { stranded, retryAt, because } of allOf(world.groups))
    if (stranded || retryAt !== null) note(because);
  for (const { because } of allOf(world.faults)) note(because);
  for (const { because, error } of Object.values(world.jobs)) {
    note(because);
    note(error);
  }
  return ids;
};

/**
 * Limits the history's size. Referenced events keep their whole chain of causes, and so do recent ones, so that "why?"
 * never ends halfway.
 */
export const trimHistory = (world: World): void => {
  const { history, nextFact } = world;
  if (nextFact <= history.cutAt) return;
  const minEvents = minEventsToKeep(world);
  const excess = nextFact - history.from - minEvents;
  if (excess >= growth(world)) cut(world, excess >> BLOCK_BITS);
  history.cutAt = Math.max(history.from + minEvents, nextFact) + growth(world);
};

/**
 * Returns the retained events for ascending ids, each once, in a single pass. A separate search for each of 20,000 ids
 * took a tenth of the churn benchmark's time.
 */
const eventsAmong = (history: History, ids: Float64Array): SimEvent[] => {
  const { older, from } = history;
  const found = listOf<SimEvent>();
  let index = 0;
  for (let i = 0; i < ids.length; i += 1) {
    const id = ids[i];
    if (i > 0 && ids[i - 1] === id) continue;
    while (index < older.length && older[index].id < id) index += 1;
    if (id >= from) found.push(eventOf(history, id)!);
    else if (index < older.length && older[index].id === id) found.push(older[index]);
  }
  return found;
};

/** Drops the oldest blocks, except for their events that are still needed. */
const cut = (world: World, blocks: number): void => {
  const { history } = world;
  const from = history.from + blocks * BLOCK;
  const kept = history.blocks.slice(blocks);
  const needed = referencedEvents(world, from);
  for (const block of kept) for (const { cause } of block) if (cause < from) needed.add(cause);
  // The set grows during iteration, which follows whole chains and visits each event once.
  for (const id of needed) {
    const event = eventOf(history, id);
    if (event !== null) needed.add(event.cause);
  }
  const ids = [...needed];
  // The reasons of listed outages are kept without their causes: thousands of outages would otherwise retain most of
  // the history.
  for (const { reasons } of world.outages.past) for (const id of reasons) if (id < from) ids.push(id);
  // Eviction events hold the names of removed nodes.
  if (hasEvicted(world))
    for (const { id, kind } of allEvents(history)) if (kind === 'nodeEvicted' && id < from) ids.push(id);
  history.older = eventsAmong(history, new Float64Array(ids).sort());
  history.blocks = kept;
  history.from = from;
  forgetNames(world);
};

/** This many names of removed objects are kept even if nothing refers to them, for reports that span a longer time. */
export const RETAINED_NAMES = 2_000;

/** Drops the older names of removed objects that no event, outage or job refers to any more. */
const forgetNames = ({ removed, history, outages, jobs, migrations }: World): void => {
  const older = new Set(Object.keys(removed).slice(0, -RETAINED_NAMES));
  if (older.size === 0) return;
  const records = [...outages.past, ...Object.values(jobs), ...Object.values(migrations)];
  for (const naming of [...allEvents(history).map(({ ids }) => ids), ...records])
    for (const value of Object.values<unknown>(naming)) if (typeof value === 'string') older.delete(value);
  for (const id of older) delete removed[id];
};
