import { createStore } from 'zustand/vanilla';
import type { DatacenterState, DatacenterStore, Tables } from './datacenter-store.ts';

/** A store that stays at this state. Its tables are copies, because those of a state show later records, too. */
export const snapshotOf = (state: DatacenterState): DatacenterStore => {
  const copies = Object.entries(state.tables).map(([kind, table]) => [kind, new Map<string, unknown>(table)]);
  return createStore(() => ({ ...state, tables: Object.fromEntries(copies) as Tables }));
};
