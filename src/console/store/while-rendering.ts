/**
 * Throws if a store is read while React renders, because the React Compiler would cache the value and nothing would
 * update it.
 */
import * as React from 'react';
import type { DatacenterStore } from './datacenter-store.ts';

/** React has no public API for this. `use-tables.test.tsx` fails if a later version changes this field. */
const isRendering = (): boolean =>
  (Reflect.get(React, '__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE') as { A: unknown })
    .A !== null;

const guards = new WeakMap<DatacenterStore, DatacenterStore>();

export const guarded = (store: DatacenterStore): DatacenterStore => {
  const getState = () => {
    if (isRendering())
      throw new Error(
        'getState() was called during rendering. Use useDatacenter, useTables or useOpeningState.',
      );
    return store.getState();
  };
  return guards.get(store) ?? guards.set(store, { ...store, getState }).get(store)!;
};
