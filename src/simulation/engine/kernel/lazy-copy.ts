/**
 * A lazy copy of a world, in which each entity is copied when it is first read. Predicting the outcome for one machine
 * among thousands reads a few dozen entities, while a full copy of 8,000 takes half a second.
 *
 * The original must not change while the copy is in use. A copy that outlives the call that made it must be made from a
 * snapshot.
 */
import { KINDS, type Kind } from '../../domain/records.ts';
import { copy } from './copy.ts';
import type { History } from './history.ts';
import { listOf } from './list.ts';
import { tieBreakerIn } from './kernel.ts';
import { withFastTables } from './optimize-world.ts';
import { newQueue, push, type Queue } from './queue.ts';
import { readAll, readOne, readWith } from './small-tables.ts';
import type { QueueEntry, World } from './world.ts';

/** Returns a proxy for a table, which copies each entry when it is first read. */
const lazyTable = <T>(original: Readonly<Record<string, T>>): Record<string, T> => {
  const own = new Map<string, T>();
  /** In insertion order, which follows the keys of the original. */
  const added = new Set<string>();
  const deleted = new Set<string>();
  /** The list for `readAll`, with each entity's place in it. It is kept until one is added or removed. */
  let listed: { all: unknown[]; places: Map<string, number> | null } | null = null;
  const keep = (key: string, value: T): void => {
    own.set(key, value);
    if (listed === null) return;
    listed.places ??= new Map((listed.all as { id: string }[]).map(({ id }, i) => [id, i]));
    listed.all[listed.places.get(key)!] = value;
  };
  const has = (key: string): boolean => own.has(key) || (Object.hasOwn(original, key) && !deleted.has(key));
  const read = (key: string): T | undefined => {
    const known = own.get(key);
    if (known !== undefined || !has(key)) return known;
    const value = copy(original[key]);
    keep(key, value);
    return value;
  };
  const keys = (): string[] => {
    const all = Object.keys(original);
    return (deleted.size === 0 ? all : all.filter((key) => !deleted.has(key))).concat([...added]);
  };
  const table = new Proxy<Record<string, T>>(
    {},
    {
      get: (_, key) => (typeof key === 'string' ? read(key) : undefined),
      has: (_, key: string) => has(key),
      set: (_, key: string, value: T) => {
        listed = null;
        if (!has(key)) added.add(key);
        own.set(key, value);
        return true;
      },
      deleteProperty: (_, key: string) => {
        listed = null;
        own.delete(key);
        if (!added.delete(key)) deleted.add(key);
        return true;
      },
      ownKeys: keys,
      getOwnPropertyDescriptor: (_, key: string) =>
        has(key) ? { value: read(key), writable: true, enumerable: true, configurable: true } : undefined,
    },
  );
  readWith(table, {
    one: (key) => own.get(key) ?? (deleted.has(key) ? undefined : readOne(original, key)),
    all: () => {
      if (listed) return listed.all;
      const all: unknown[] = [];
      for (const entity of readAll(original) as readonly { id: string }[])
        if (!deleted.has(entity.id)) all.push(own.get(entity.id) ?? entity);
      for (const key of added) all.push(own.get(key));
      listed = { all, places: null };
      return all;
    },
  });
  return table;
};

/** Copies a history. Events never change, so only the arrays that get appended to are copied. */
const withEvents = ({ older, from, blocks }: History): History => {
  const last = listOf<History['older'][number]>();
  for (const event of blocks[blocks.length - 1]) last.push(event);
  return { older, from, blocks: [...blocks.slice(0, -1), last], cutAt: Infinity };
};

/** Returns a new queue with copies of the few wanted entries. */
const queueWith = (world: World, isWanted: (entry: QueueEntry) => boolean): Queue => {
  const queue = newQueue();
  const tieBreaker = tieBreakerIn(world);
  for (const entry of world.queue.entries)
    if (entry !== null && isWanted(entry))
      push(queue, { ...entry, owner: entry.owner && { ...entry.owner } }, tieBreaker);
  return queue;
};

/**
 * Copies everything but the tables, the queue and the totals of dropped outages. Past outages never change, so they are
 * shared.
 */
export const copyNonTableParts = (world: World) => {
  const { history, outages, links: _, series: __, queue: ___, ...rest } = world;
  const { past, dropped: ____, ...open } = outages;
  const small = Object.entries(rest).filter(([name]) => !(KINDS as readonly string[]).includes(name));
  return {
    ...copy(Object.fromEntries(small)),
    outages: { past: past.slice(), dropped: {}, ...copy(open) },
    history: withEvents(history),
  };
};

/** Returns a lazy copy of a world. `isWanted` selects the queue entries to keep; null keeps all. */
export const lazyCopy = (world: World, isWanted: ((entry: QueueEntry) => boolean) | null = null): World => {
  const loose = copyNonTableParts(world);
  return {
    ...loose,
    ...Object.fromEntries(KINDS.map((kind) => [kind, lazyTable<unknown>(world[kind])])),
    outages: { ...loose.outages, dropped: lazyTable(world.outages.dropped) },
    queue: isWanted === null ? copy(world.queue) : queueWith(world, isWanted),
    links: lazyTable(world.links),
    series: lazyTable(world.series),
  } as World;
};

/** Returns a copy with plain tables, for a play that will read most records: through a proxy, it takes a quarter longer. */
export const wholeCopy = (world: World): World => {
  const loose = copyNonTableParts(world);
  const tableOf = (kind: Kind) =>
    Object.fromEntries(readAll<{ id: string }>(world[kind]).map((it) => [it.id, copy(it)]));
  const { links, series, queue, outages } = world;
  return withFastTables({
    ...loose,
    ...Object.fromEntries(KINDS.map((kind) => [kind, tableOf(kind)])),
    ...copy({ links, series, queue }),
    outages: { ...loose.outages, dropped: copy(outages.dropped) },
  } as World);
};
