import { createStore } from 'zustand/vanilla';
import type { DatacenterState, DatacenterStore, Tables } from './datacenter-store.ts';

/** Returns a store fixed at this state. It copies the tables, because those of a state also show later records. */
export const fixedStoreOf = (state: DatacenterState): DatacenterStore => {
  const copies = Object.entries(state.tables).map(([kind, table]) => [kind, new Map<string, unknown>(table)]);
  return createStore(() => ({ ...state, tables: Object.fromEntries(copies) as Tables }));
};
