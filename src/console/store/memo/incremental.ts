/**
 * Selectors that update frame by frame, so that their cost depends on the changes and not on the table size. Each lists
 * its inputs by hand, so use them only where the benchmark `pictures` needs it. `src/testing/screens` finds missing
 * inputs.
 */
import type { EntityOf, IdOf, Kind } from '../../../simulation/domain/records.ts';
import type { ChangedIds, DatacenterState, Tables } from '../datacenter-store.ts';
import { same } from '../../../lib/same.ts';
import { asPart } from './stable-rows.ts';
import { storeKeyOf } from '../table.ts';

export type Derive<T> = (state: DatacenterState) => T;

/**
 * Creates a cached selector. `update` advances the previous frame's value, or returns null if too much has changed.
 * `recompute` then builds it from the tables, as it does on first use, after a full frame, and if the previous frame
 * was skipped. Both must return a new object if the value differs.
 */
export const incrementalSelector = <T>(
  recompute: (state: DatacenterState, before: T | undefined) => T,
  update: (state: DatacenterState, before: T, changed: ChangedIds) => T | null,
): Derive<T> => {
  const caches = new WeakMap<object, { frames: number; value: T }>();
  return asPart((state) => {
    const { tables, frames, changed } = state;
    const before = caches.get(storeKeyOf(tables));
    if (before?.frames === frames) return before.value;
    const isNext = changed !== null && before?.frames === frames - 1;
    const value = (isNext ? update(state, before.value, changed) : null) ?? recompute(state, before?.value);
    caches.set(storeKeyOf(tables), { frames, value });
    return value;
  });
};

/** Returns the number in an id. Records of a kind are numbered in order of creation. */
export const numberOf = (id: string): number => Number(id.slice(id.indexOf(':') + 1));

/** A mapped type indexed by a generic key loses the pair of id and entity. */
export const tableIn = <K extends Kind>(tables: Tables, kind: K) =>
  tables[kind] as ReadonlyMap<IdOf<K>, EntityOf<K>>;

type RowSource<K extends Kind, Row> = {
  /** Plain data that any row may depend on. When it changes, all rows are recomputed. */
  shared: Derive<unknown>;
  /** The records whose rows may be different after a frame. */
  touched: (state: DatacenterState, changed: ChangedIds) => Iterable<IdOf<K>>;
  rowOf: (record: EntityOf<K>, state: DatacenterState) => Row;
};

type Rows<Id, Row> = { shared: unknown; rows: readonly Row[]; places: ReadonlyMap<Id, number> };

export const reuseIfEqual = <Row>(old: Row | undefined, row: Row): Row => (old && same(old, row) ? old : row);

/**
 * Derives a row for each record of a table, in table order. The array and each row keep their identity while deeply
 * equal.
 */
export const incrementalRows = <K extends Kind, Row>(
  kind: K,
  { shared, touched, rowOf }: RowSource<K, Row>,
): Derive<readonly Row[]> => {
  const derive = incrementalSelector<Rows<IdOf<K>, Row>>(
    (state, before) => {
      const places = new Map<IdOf<K>, number>();
      const rows: Row[] = [];
      for (const [id, record] of tableIn(state.tables, kind)) {
        places.set(id, rows.length);
        rows.push(reuseIfEqual(before?.rows[before.places.get(id) ?? -1], rowOf(record, state)));
      }
      const isSame = rows.length === before?.rows.length && rows.every((row, i) => row === before.rows[i]);
      return { shared: shared(state), rows: isSame ? before.rows : rows, places };
    },
    (state, before, changed) => {
      if (!same(shared(state), before.shared)) return null;
      let rows: Row[] | null = null;
      for (const id of new Set(touched(state, changed))) {
        const record = tableIn(state.tables, kind).get(id);
        const index = before.places.get(id);
        // A record was added or removed.
        if (record === undefined || index === undefined) return null;
        const row = reuseIfEqual(before.rows[index], rowOf(record, state));
        if (row !== before.rows[index]) (rows ??= before.rows.slice())[index] = row;
      }
      return rows ? { ...before, rows } : before;
    },
  );
  return (state) => derive(state).rows;
};
