import type { SimMs } from '../../domain/units.ts';
import { listOf } from './list.ts';
import type { Due } from './world.ts';

/**
 * Pending entries, each in a slot of its own, and a heap that tells which comes first. It is a heap of numbers: whoever
 * moves the entries themselves up and down looks at each for its instant, and has the collector told of each move.
 */
export type Queue = {
  /** Pairs: an instant, and the slot of the entry that is due then. Each comes before the four pairs below it. */
  heap: number[];
  /** By slot; null where one was taken. */
  entries: (Due | null)[];
  /** Slots that can be used again. */
  free: number[];
};

export const newQueue = (): Queue => ({ heap: [], entries: listOf<Due>(), free: [] });

/** In place of an entry's node and group while nobody has asked for its place among others. */
export const UNPLACED = -1;

/** Looks up the numbers of an entry's node and group, which few have to show: mostly an entry is alone in its class. */
export type Place = (due: Due) => void;

/** What is made with the world knows them from the start. */
const placed: Place = () => undefined;

/** Full order of pending entries: instant, class, node number, group number, insertion (rule R-02). */
export const before = (a: Due, b: Due, place: Place): boolean => {
  if (a.at !== b.at) return a.at < b.at;
  if (a.class !== b.class) return a.class < b.class;
  if (a.node === UNPLACED) place(a);
  if (b.node === UNPLACED) place(b);
  if (a.node !== b.node) return a.node < b.node;
  return a.group !== b.group ? a.group < b.group : a.seq < b.seq;
};

export const isEmpty = ({ heap }: Queue): boolean => heap.length === 0;

/** When the first entry is due; null when nothing is pending. */
export const firstAt = ({ heap }: Queue): SimMs | null => (heap.length === 0 ? null : heap[0]);

/** The entry that comes first; the queue must not be empty. */
export const first = ({ heap, entries }: Queue): Due => entries[heap[1]]!;

/** All entries, in no order. */
export const pending = ({ entries }: Queue): Due[] => entries.filter((due) => due !== null);

/** All entries, each after the one above it in the heap. */
export const inHeapOrder = ({ heap, entries }: Queue): Due[] => {
  const all: Due[] = [];
  for (let i = 1; i < heap.length; i += 2) all.push(entries[heap[i]]!);
  return all;
};

/**
 * The queue with these entries, which stand in heap order. None is compared: comparing two entries gives them their
 * places, and a datacenter that was stored in between must go on as one that was not.
 */
export const queueOf = (all: readonly Due[]): Queue => {
  const queue = newQueue();
  for (const due of all) queue.heap.push(due.at, queue.entries.push(due) - 1);
  return queue;
};

const keep = ({ entries, free }: Queue, due: Due): number => {
  if (free.length === 0) return entries.push(due) - 1;
  const slot = free.pop()!;
  entries[slot] = due;
  return slot;
};

/** Of two pairs. The entries themselves are looked at only where both are due at one instant. */
const comesFirst = (
  { entries }: Queue,
  at: number,
  slot: number,
  otherAt: number,
  otherSlot: number,
  place: Place,
): boolean => (at === otherAt ? before(entries[slot]!, entries[otherSlot]!, place) : at < otherAt);

export const push = (queue: Queue, due: Due, place = placed): void => {
  const { heap } = queue;
  const { at } = due;
  const slot = keep(queue, due);
  let i = heap.length;
  heap.push(at, slot);
  while (i > 0) {
    const parent = ((i - 2) >> 3) << 1;
    if (!comesFirst(queue, at, slot, heap[parent], heap[parent + 1], place)) break;
    heap[i] = heap[parent];
    heap[i + 1] = heap[parent + 1];
    i = parent;
  }
  heap[i] = at;
  heap[i + 1] = slot;
};

/** Takes the first entry; the queue must not be empty. */
export const pop = (queue: Queue, place: Place): Due => {
  const { heap, entries, free } = queue;
  const taken = heap[1];
  const due = entries[taken]!;
  entries[taken] = null;
  free.push(taken);
  // The last pair goes down from the top until none below it comes before it.
  const slot = heap.pop()!;
  const at = heap.pop()!;
  const size = heap.length;
  if (size === 0) return due;
  let i = 0;
  for (;;) {
    let child = 4 * i + 2;
    if (child >= size) break;
    const end = Math.min(child + 8, size);
    for (let next = child + 2; next < end; next += 2)
      if (comesFirst(queue, heap[next], heap[next + 1], heap[child], heap[child + 1], place)) child = next;
    if (!comesFirst(queue, heap[child], heap[child + 1], at, slot, place)) break;
    heap[i] = heap[child];
    heap[i + 1] = heap[child + 1];
    i = child;
  }
  heap[i] = at;
  heap[i + 1] = slot;
  return due;
};

/** Takes out the entries that pass a test. It costs as much as there are entries. */
export const dropWhere = (queue: Queue, isDropped: (due: Due) => boolean, place: Place): void => {
  const all = inHeapOrder(queue);
  if (!all.some(isDropped)) return;
  queue.heap.length = queue.entries.length = queue.free.length = 0;
  for (const due of all) if (!isDropped(due)) push(queue, due, place);
};
