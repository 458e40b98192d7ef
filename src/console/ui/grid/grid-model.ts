/** The lines of a grid: its rows filtered, sorted and grouped. */
import { inHeldOrder, indexIn, type HeldOrder } from '../input/use-held-order.ts';
import { createSorter, type SortKey } from './grid-sort.ts';
import { columnText, type GridColumn, type GridEntry, type GridSort, type GridValue } from './grid-types.ts';

export type GridArrangement<Row> = {
  columns: readonly GridColumn<Row>[];
  getRowId: (row: Row) => string;
  passes: (row: Row) => boolean;
  sort: GridSort | null;
  groupBy: string | null;
  collapsed: ReadonlySet<string>;
  heldOrder: HeldOrder;
};

type RowEntry<Row> = Extract<GridEntry<Row>, { kind: 'row' }>;
/** `group`: the row's value in the column that the rows are grouped by. */
type Line<Row> = RowEntry<Row> & { group: GridValue };

/** Returns the sort keys by precedence: the grouping column, then a held order, then the sorted column. */
const sortKeys = <Row>({
  columns,
  getRowId,
  sort,
  groupBy,
  heldOrder,
}: GridArrangement<Row>): SortKey<Row>[] => {
  const keyOf = (id: string | null | undefined): SortKey<Row>[] => {
    const column = columns.find((one) => one.id === id);
    return column ? [{ value: column.value, descending: sort?.column === id && sort!.descending }] : [];
  };
  const held = heldOrder && { value: (row: Row) => indexIn(heldOrder, getRowId(row)), descending: false };
  return [...keyOf(groupBy), ...(held ? [held] : []), ...keyOf(sort?.column)];
};

const withHeadings = <Row>(
  lines: readonly Line<Row>[],
  column: GridColumn<Row>,
  { collapsed, heldOrder }: GridArrangement<Row>,
): GridEntry<Row>[] => {
  const groups = [...Map.groupBy(lines, ({ group }) => group)].map(([value, members]) => ({
    id: `group ${column.id}:${value}`,
    members,
  }));
  const entries: GridEntry<Row>[] = [];
  for (const { id, members } of inHeldOrder(groups, heldOrder)) {
    const text = columnText(column, members[0].row) || '(none)';
    entries.push({ kind: 'group', id, text, count: members.length, collapsed: collapsed.has(id) });
    if (!collapsed.has(id)) for (const member of members) entries.push(member);
  }
  return entries;
};

/** Returns the indexes at which `rows` has a different object than `before`. */
const changedIndexes = <Row>(rows: readonly Row[], before: readonly Row[]): number[] => {
  const places: number[] = [];
  // `Object.is` is faster here: with `!==`, V8 reads each row to check its type, and thousands of rows are not in the
  // CPU cache.
  for (let place = 0; place < rows.length; place += 1)
    if (place >= before.length || !Object.is(rows[place], before[place])) places.push(place);
  return places;
};

/** Maps each row index to its position in `order`, or to -1 if the row is not shown. */
const positionsIn = (order: readonly number[], count: number): Int32Array => {
  const positions = new Int32Array(count).fill(-1);
  for (let position = 0; position < order.length; position += 1) positions[order[position]] = position;
  return positions;
};

/** Caches the line object of each row by row index, across changes of the sort order and the filter. */
export class GridLines<Row> {
  readonly all: Line<Row>[] = [];
  readonly #getRowId: (row: Row) => string;
  readonly #grouped: GridColumn<Row> | undefined;
  #rows: readonly Row[] = [];

  constructor({
    columns,
    getRowId,
    groupBy,
  }: Pick<GridArrangement<Row>, 'columns' | 'getRowId' | 'groupBy'>) {
    this.#getRowId = getRowId;
    this.#grouped = columns.find(({ id }) => id === groupBy);
  }

  follow(rows: readonly Row[]): void {
    for (const place of changedIndexes(rows, this.#rows)) {
      const row = rows[place];
      const group = this.#grouped?.value(row) ?? undefined;
      this.all[place] = { kind: 'row', id: this.#getRowId(row), row, group };
    }
    this.#rows = rows;
  }
}

/**
 * Returns an incremental function from rows to lines. Rows that are unchanged since its last call are compared by
 * identity and never read.
 */
export const createGridModel = <Row>(
  arrangement: GridArrangement<Row>,
  kept = new GridLines(arrangement),
) => {
  const { columns, passes, groupBy } = arrangement;
  const grouped = columns.find(({ id }) => id === groupBy);
  const sorted = createSorter(passes, sortKeys(arrangement));
  const lines = kept.all;
  let before: readonly Row[] = [];
  let order: readonly number[] | undefined;
  let positions: Int32Array;
  let shown: Line<Row>[] = [];
  return (rows: readonly Row[]): readonly GridEntry<Row>[] => {
    const changed = changedIndexes(rows, before);
    kept.follow(rows);
    const next = sorted(rows, changed);
    if (next === order) {
      shown = shown.slice();
      for (const place of changed) if (positions[place] >= 0) shown[positions[place]] = lines[place];
    } else {
      positions = positionsIn(next, rows.length);
      shown = next.map((place) => lines[place]);
    }
    [before, order] = [rows, next];
    return grouped ? withHeadings(shown, grouped, arrangement) : shown;
  };
};
