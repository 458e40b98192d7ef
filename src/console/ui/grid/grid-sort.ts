/** Filters and sorts incrementally, for lists in which a few of thousands of rows change at a time. */
import { countBefore } from '../../../lib/binary-search.ts';
import { compareKeys, orderKey, type OrderKey } from '../text/natural-order.ts';
import type { GridValue } from './grid-types.ts';

export type SortKey<Row> = { value: (row: Row) => GridValue; descending: boolean };

/** A sort key with its cached value for each row, by row index. */
type Filled<Row> = SortKey<Row> & { of: OrderKey[] };
type Compare = (a: number, b: number) => number;

/**
 * Returns a comparator for row indexes. Rows without a value come last in both directions, and equal rows keep their
 * order.
 */
const comparing =
  <Row>(keys: readonly Filled<Row>[]): Compare =>
  (a, b) => {
    for (const { of, descending } of keys) {
      const one = of[a];
      const other = of[b];
      if (one === other) continue;
      if (one === undefined || other === undefined) return one === undefined ? 1 : -1;
      return descending ? compareKeys(other, one) : compareKeys(one, other);
    }
    return a - b;
  };

/**
 * Sorts row indexes, which must arrive in ascending order. If many rows share a value, as the machines of a host do, it
 * groups them and compares only the distinct values.
 */
const sortIndexes = <Row>(indexes: number[], keys: readonly Filled<Row>[], compare: Compare): number[] => {
  if (keys.length === 0) return indexes;
  const { of } = keys[0];
  const groups = new Map<OrderKey, number[]>();
  for (const place of indexes) {
    const group = groups.get(of[place]);
    if (group) group.push(place);
    else if (groups.size * 4 < indexes.length) groups.set(of[place], [place]);
    else return indexes.sort(compare);
  }
  const sorted: number[] = [];
  for (const group of [...groups.values()].sort((a, b) => compare(a[0], b[0])))
    for (const place of keys.length > 1 ? group.sort(compare) : group) sorted.push(place);
  return sorted;
};

/** Merges two sorted lists. Each item of `few` is placed by binary search, so most items of `many` are never compared. */
const merged = (many: readonly number[], few: readonly number[], compare: Compare): number[] => {
  const all: number[] = [];
  let taken = 0;
  for (const place of few) {
    const end = countBefore(many, (other) => compare(other, place) < 0, taken);
    while (taken < end) all.push(many[taken++]);
    all.push(place);
  }
  return all.concat(many.slice(taken));
};

/**
 * Returns a function from rows to the sorted indexes of those that pass the filter. It reads only the `changed` rows,
 * and returns the same array if none of them has moved.
 */
export const createSorter = <Row>(passes: (row: Row) => boolean, wanted: readonly SortKey<Row>[]) => {
  const keys = wanted.map((key): Filled<Row> => ({ ...key, of: [] }));
  const compare = comparing(keys);
  const passed: boolean[] = [];
  let count = 0;
  let order: readonly number[] = [];

  /** Updates a row's cached filter result and sort keys, and returns whether any of them changed. */
  const hasMoved = (row: Row, place: number): boolean => {
    const isShown = passes(row);
    let isDifferent = place >= count || isShown !== passed[place];
    passed[place] = isShown;
    for (const { value, of } of keys) {
      const key = isShown ? orderKey(value(row)) : undefined;
      isDifferent ||= key !== of[place];
      of[place] = key;
    }
    return isDifferent;
  };

  return (rows: readonly Row[], changed: readonly number[]): readonly number[] => {
    const moved = changed.filter((place) => hasMoved(rows[place], place));
    if (moved.length > 0 || rows.length < count) {
      const leaves = new Uint8Array(count).fill(1, rows.length);
      for (const place of moved) leaves[place] = 1;
      const staying = order.filter((place) => leaves[place] === 0);
      const arriving = sortIndexes(
        moved.filter((place) => passed[place]),
        keys,
        compare,
      );
      order = staying.length === 0 ? arriving : merged(staying, arriving, compare);
    }
    count = rows.length;
    return order;
  };
};
