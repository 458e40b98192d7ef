/** Gives a component the tables to read during rendering. */
import { useMemo } from 'react';
import { KINDS, type Kind } from '../../simulation/domain/records.ts';
import type { DatacenterState, Tables } from './datacenter-store.ts';
import { useDatacenter } from './hooks.tsx';
import { storeKeyOf, Table } from './table.ts';

const partOf = (table: ReadonlyMap<string, unknown>, id: string | undefined): unknown =>
  id === undefined ? table : table.get(id);

/** Records which records and tables are read, so that components need no dependency list. */
const watch = (tables: Tables) => {
  const reads = new Map<Kind, Map<string | undefined, unknown>>();
  const viewOf = (kind: Kind) =>
    new Table(Table.recordsOf<string, unknown>(tables[kind]), (id) => {
      const read = reads.get(kind) ?? reads.set(kind, new Map()).get(kind)!;
      if (!read.has(id)) read.set(id, partOf(tables[kind], id));
    });
  const isSameIn = (now: Tables) =>
    storeKeyOf(now) === storeKeyOf(tables) &&
    [...reads].every(
      ([kind, read]) =>
        now[kind] === tables[kind] || [...read].every(([id, then]) => partOf(now[kind], id) === then),
    );
  // `fromEntries` loses the type of each kind's view.
  const views = Object.fromEntries(KINDS.map((kind) => [kind, viewOf(kind)])) as unknown as Tables;
  return { views, isSameIn };
};

const createSelector = () => {
  let watched: ReturnType<typeof watch> | undefined;
  return ({ tables }: DatacenterState): Tables => {
    if (!watched?.isSameIn(tables)) watched = watch(tables);
    return watched.views;
  };
};

/**
 * Returns the tables. When a record or list that was read from them changes, they get a new identity and the component
 * re-renders.
 */
export const useTables = (): Tables => useDatacenter(useMemo(() => createSelector(), []));
