/**
 * Memoizes rows and values derived from the store. Equal results keep their identity, so that a frame re-renders only
 * the rows that changed.
 */
import type { DatacenterState, DatacenterStore } from '../datacenter-store.ts';
import { same } from '../../../lib/same.ts';

type Row = { id: string };

/** The parts of the state that a selector has read, with their values at that time. */
type Read = Map<Part, unknown>;
type Part = keyof DatacenterState | ((state: DatacenterState) => unknown);

const partOf = (state: DatacenterState, part: Part): unknown =>
  typeof part === 'function' ? part(state) : state[part];

const watches = new WeakMap<DatacenterState, { plain: DatacenterState; read: Read }>();

/** Returns a proxy that records which parts are read, so that there is no dependency list to get wrong. */
const watched = (state: DatacenterState, read: Read): DatacenterState => {
  const proxy = new Proxy(state, {
    get: (target, key) => {
      const part = key as keyof DatacenterState;
      read.set(part, partOf(target, part));
      return target[part];
    },
  });
  watches.set(proxy, { plain: state, read });
  return proxy;
};

/** Wraps a selector that has its own cache, so that its callers depend on its result instead of on everything it reads. */
export const asPart =
  <T>(derive: (state: DatacenterState) => T) =>
  (state: DatacenterState): T => {
    const watch = watches.get(state);
    const answer = derive(watch?.plain ?? state);
    watch?.read.set(derive, answer);
    return answer;
  };

const isUnchanged = (read: Read, state: DatacenterState): boolean => {
  for (const [part, then] of read) if (partOf(state, part) !== then) return false;
  return true;
};

/** Returns a selector that recomputes only when a part of the state that it read has changed. */
const memoized = <T>(
  make: (state: DatacenterState, before: T | undefined) => T,
): ((store: DatacenterStore) => T) => {
  const cache = new WeakMap<DatacenterStore, { read: Read; answer: T }>();
  return (store) => {
    const state = store.getState();
    const before = cache.get(store);
    if (before && isUnchanged(before.read, state)) return before.answer;
    const read: Read = new Map();
    const answer = make(watched(state, read), before?.answer);
    cache.set(store, { read, answer });
    return answer;
  };
};

/** Returns a memoized selector whose array and rows keep their identity while they are deeply equal. */
export const stableRows = <R extends Row>(
  make: (state: DatacenterState) => readonly R[],
): ((store: DatacenterStore) => readonly R[]) => {
  const derive = memoized<{ made: readonly R[]; rows: readonly R[] }>(
    (state, last = { made: [], rows: [] }) => {
      const before = last.rows;
      /** Most rows keep their index, so the map by id is built only when needed. */
      let byId: Map<string, R> | null = null;
      const oldOf = ({ id }: R, i: number): R | undefined => {
        if (before[i]?.id === id) return before[i];
        byId ??= new Map(before.map((row) => [row.id, row]));
        return byId.get(id);
      };
      const made = make(state);
      const rows = made.map((row, i) => {
        if (row === last.made[i]) return before[i];
        const old = oldOf(row, i);
        return old && same(old, row) ? old : row;
      });
      const isSame = rows.length === before.length && rows.every((row, i) => row === before[i]);
      return { made, rows: isSame ? before : rows };
    },
  );
  return (store) => derive(store).rows;
};

/** Returns a memoized selector whose value keeps its identity while it is deeply equal. */
export const stableValue = <T>(make: (state: DatacenterState) => T): ((store: DatacenterStore) => T) => {
  const derive = memoized<{ value: T }>((state, before) => {
    const value = make(state);
    return before && same(before.value, value) ? before : { value };
  });
  return (store) => derive(store).value;
};
