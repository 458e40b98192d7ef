/** Hooks for reading the store. They subscribe narrowly, so that a frame re-renders only what changed. */
import type { ReactNode } from 'react';
import { createContext, useContext, useEffect, useState, useSyncExternalStore } from 'react';
import { useStore as useZustand } from 'zustand';
import type { NameOf } from '../../simulation/domain/outages/event-text.ts';
import type { EntityOf, IdOf, Kind } from '../../simulation/domain/records.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import type { DatacenterState, DatacenterStore } from './datacenter-store.ts';
import { nameOfIn } from './name-of.ts';
import { same } from '../../lib/same.ts';
import { createAnimationClock } from './sim-now.ts';
import { guarded } from './while-rendering.ts';

const StoreContext = createContext<DatacenterStore | null>(null);

export const DatacenterProvider = ({ store, children }: { store: DatacenterStore; children: ReactNode }) => (
  <StoreContext value={store}>{children}</StoreContext>
);

/** For hooks that read the store during rendering, and therefore subscribe to it. */
export const useStoreToSubscribe = (): DatacenterStore => {
  const store = useContext(StoreContext);
  if (!store) throw new Error('no DatacenterProvider above this component');
  return store;
};

/** For event handlers and effects. In development and in tests, reading it during rendering throws. */
export const useStore = (): DatacenterStore => {
  const store = useStoreToSubscribe();
  return process.env.NODE_ENV === 'production' ? store : guarded(store);
};

/** Returns the state at the component's first render, for the initial values of a form. Its tables stay live. */
export const useOpeningState = (): DatacenterState => {
  const [state] = useState(useStoreToSubscribe().getState);
  return state;
};

/** The selector must return something that keeps its identity while nothing changes. */
export const useDatacenter = <T,>(selector: (state: DatacenterState) => T): T =>
  useZustand(useStoreToSubscribe(), selector);

/** Returns an entity, and re-renders only when it changes. */
export const useEntity = <K extends Kind>(kind: K, id: IdOf<K> | null | undefined): EntityOf<K> | undefined =>
  // Indexing a mapped type with a generic key loses the pairing of id and entity.
  useDatacenter((state) =>
    id ? (state.tables[kind] as ReadonlyMap<IdOf<K>, EntityOf<K>>).get(id) : undefined,
  );

const rowsOf = new WeakMap<object, readonly unknown[]>();

/** Returns all records of a kind in order of creation. The array is cached until the table changes. */
export const recordsOfKind = <K extends Kind>(store: DatacenterStore, kind: K): readonly EntityOf<K>[] => {
  const table = store.getState().tables[kind];
  if (!rowsOf.has(table)) rowsOf.set(table, [...table.values()]);
  return rowsOf.get(table) as readonly EntityOf<K>[];
};

const nameOfs = new WeakMap<DatacenterStore, { names: number; nameOf: NameOf }>();

export const nameLookupOf = (store: DatacenterStore): NameOf => {
  const { names, tables } = store.getState();
  let found = nameOfs.get(store);
  if (found?.names !== names) {
    found = { names, nameOf: nameOfIn(tables) };
    nameOfs.set(store, found);
  }
  return found.nameOf;
};

export const useAll = <K extends Kind>(kind: K): readonly EntityOf<K>[] => {
  const store = useStoreToSubscribe();
  return useSyncExternalStore(store.subscribe, () => recordsOfKind(store, kind));
};

/** Returns the previous value while the new one is deeply equal. The stable identity prevents re-renders. */
export const useStableValue = <T,>(value: T): T => {
  const [stable, setStable] = useState(value);
  if (same(stable, value)) return stable;
  setStable(value);
  return value;
};

/** Simulated instant of the last frame: at most ten changes a second. */
export const useNow = (): SimMs => useDatacenter((state) => state.at);

/**
 * Returns the name lookup. Its identity changes only when a name is added, changed or removed, so that memoized users
 * re-render.
 */
export const useNameOf = (): NameOf => {
  const store = useStoreToSubscribe();
  return useSyncExternalStore(store.subscribe, () => nameLookupOf(store));
};

const REDUCED = '(prefers-reduced-motion: reduce)';

export const usePrefersReducedMotion = (): boolean =>
  useSyncExternalStore(
    (changed) => {
      const query = window.matchMedia(REDUCED);
      query.addEventListener('change', changed);
      return () => query.removeEventListener('change', changed);
    },
    () => window.matchMedia(REDUCED).matches,
  );

/**
 * Returns the simulated time for animations. It advances with every animation frame during playback. While paused or
 * with reduced motion, it is exactly the last frame's time.
 */
export const useAnimationTime = (): SimMs => {
  const store = useStoreToSubscribe();
  const at = useNow();
  const playing = useDatacenter((state) => state.transport.mode === 'playing');
  const reduced = usePrefersReducedMotion();
  const moving = playing && !reduced;
  const epoch = useDatacenter((state) => state.epoch);
  const [drawn, setDrawn] = useState({ epoch, time: at });

  useEffect(() => {
    if (!moving) return;
    const clock = createAnimationClock();
    let handle = 0;
    const draw = () => {
      const state = store.getState();
      setDrawn({ epoch: state.epoch, time: clock(state, performance.now()) });
      handle = requestAnimationFrame(draw);
    };
    draw();
    return () => cancelAnimationFrame(handle);
  }, [store, moving]);

  return moving && drawn.epoch === epoch ? drawn.time : at;
};
