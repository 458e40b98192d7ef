import type { SimMs } from '../../domain/units.ts';
import { listOf } from './list.ts';
import type { QueueEntry } from './world.ts';

/**
 * The priority queue of pending entries: slots that hold the entries, and a four-ary heap of numbers that orders them.
 * A heap of the entries themselves would read each one for its time, and notify the garbage collector of every move.
 */
export type Queue = {
  /** Flat pairs of a time and the slot of the entry due then. Each pair comes before its four children. */
  heap: number[];
  /** The entries by slot; null for a free slot. */
  entries: (QueueEntry | null)[];
  /** Slots that can be used again. */
  free: number[];
};

export const newQueue = (): Queue => ({ heap: [], entries: listOf<QueueEntry>(), free: [] });

/** The value of an entry's `node` and `group` until a tie requires them. */
export const UNRANKED = -1;

/** Fills in an entry's node and group numbers. This is done lazily, because few entries tie on both time and priority. */
export type TieBreaker = (entry: QueueEntry) => void;

/** Entries that are created with the world already have their numbers. */
const noTieBreaker: TieBreaker = () => undefined;

/** The total order of queue entries: time, priority, node number, group number, then insertion (rule R-02). */
export const comesBefore = (a: QueueEntry, b: QueueEntry, tieBreaker: TieBreaker): boolean => {
  if (a.at !== b.at) return a.at < b.at;
  if (a.class !== b.class) return a.class < b.class;
  if (a.node === UNRANKED) tieBreaker(a);
  if (b.node === UNRANKED) tieBreaker(b);
  if (a.node !== b.node) return a.node < b.node;
  return a.group !== b.group ? a.group < b.group : a.seq < b.seq;
};

export const isQueueEmpty = ({ heap }: Queue): boolean => heap.length === 0;

/** When the first entry is due; null when nothing is pending. */
export const firstAt = ({ heap }: Queue): SimMs | null => (heap.length === 0 ? null : heap[0]);

/** The entry that comes first; the queue must not be empty. */
export const first = ({ heap, entries }: Queue): QueueEntry => entries[heap[1]]!;

/** All entries, in no order. */
export const pending = ({ entries }: Queue): QueueEntry[] => entries.filter((entry) => entry !== null);

/** Returns all entries in heap order. */
export const inHeapOrder = ({ heap, entries }: Queue): QueueEntry[] => {
  const all: QueueEntry[] = [];
  for (let i = 1; i < heap.length; i += 2) all.push(entries[heap[i]]!);
  return all;
};

/**
 * Builds a queue from entries in heap order. It compares none, because comparing fills in their tie-break numbers, and
 * a stored datacenter must continue exactly like one that was never stored.
 */
export const queueOf = (all: readonly QueueEntry[]): Queue => {
  const queue = newQueue();
  for (const entry of all) queue.heap.push(entry.at, queue.entries.push(entry) - 1);
  return queue;
};

const storeEntry = ({ entries, free }: Queue, entry: QueueEntry): number => {
  if (free.length === 0) return entries.push(entry) - 1;
  const slot = free.pop()!;
  entries[slot] = entry;
  return slot;
};

/** Compares two heap pairs. The entries themselves are read only if their times are equal. */
const comesFirst = (
  { entries }: Queue,
  at: number,
  slot: number,
  otherAt: number,
  otherSlot: number,
  tieBreaker: TieBreaker,
): boolean => (at === otherAt ? comesBefore(entries[slot]!, entries[otherSlot]!, tieBreaker) : at < otherAt);

export const push = (queue: Queue, entry: QueueEntry, tieBreaker = noTieBreaker): void => {
  const { heap } = queue;
  const { at } = entry;
  const slot = storeEntry(queue, entry);
  let i = heap.length;
  heap.push(at, slot);
  while (i > 0) {
    const parent = ((i - 2) >> 3) << 1;
    if (!comesFirst(queue, at, slot, heap[parent], heap[parent + 1], tieBreaker)) break;
    heap[i] = heap[parent];
    heap[i + 1] = heap[parent + 1];
    i = parent;
  }
  heap[i] = at;
  heap[i + 1] = slot;
};

/** Removes and returns the first entry. The queue must not be empty. */
export const pop = (queue: Queue, tieBreaker: TieBreaker): QueueEntry => {
  const { heap, entries, free } = queue;
  const taken = heap[1];
  const entry = entries[taken]!;
  entries[taken] = null;
  free.push(taken);
  // Sifts the last pair down from the root.
  const slot = heap.pop()!;
  const at = heap.pop()!;
  const size = heap.length;
  if (size === 0) return entry;
  let i = 0;
  for (;;) {
    let child = 4 * i + 2;
    if (child >= size) break;
    const end = Math.min(child + 8, size);
    for (let next = child + 2; next < end; next += 2)
      if (comesFirst(queue, heap[next], heap[next + 1], heap[child], heap[child + 1], tieBreaker))
        child = next;
    if (!comesFirst(queue, heap[child], heap[child + 1], at, slot, tieBreaker)) break;
    heap[i] = heap[child];
    heap[i + 1] = heap[child + 1];
    i = child;
  }
  heap[i] = at;
  heap[i + 1] = slot;
  return entry;
};

/** Removes the entries that match a predicate. It visits every entry. */
export const dropWhere = (
  queue: Queue,
  isDropped: (entry: QueueEntry) => boolean,
  tieBreaker: TieBreaker,
): void => {
  const all = inHeapOrder(queue);
  if (!all.some(isDropped)) return;
  queue.heap.length = queue.entries.length = queue.free.length = 0;
  for (const entry of all) if (!isDropped(entry)) push(queue, entry, tieBreaker);
};
