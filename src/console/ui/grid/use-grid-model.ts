import { useMemo } from 'react';
import { createGridModel, GridLines, type GridArrangement } from './grid-model.ts';
import { filterBy, rowTextOf } from './grid-search.ts';
import type { GridEntry } from './grid-types.ts';

type ModelInput<Row> = Omit<GridArrangement<Row>, 'passes'> & { rows: readonly Row[]; filterText: string };

/** Returns the grid's lines: its rows filtered, sorted and grouped, as a flat list. */
export function useGridModel<Row extends object>(input: ModelInput<Row>): readonly GridEntry<Row>[] {
  'use no memo'; // The model is incremental and keeps mutable state, which the React Compiler cannot see.
  const { rows, columns, getRowId, sort, groupBy, filterText, collapsed, heldOrder } = input;
  const textOf = useMemo(() => rowTextOf(columns), [columns]);
  const lines = useMemo(() => new GridLines({ columns, getRowId, groupBy }), [columns, getRowId, groupBy]);
  const entriesOf = useMemo(() => {
    const passes = filterBy(filterText, textOf);
    return createGridModel({ columns, getRowId, passes, sort, groupBy, collapsed, heldOrder }, lines);
  }, [columns, getRowId, filterText, textOf, sort, groupBy, collapsed, heldOrder, lines]);
  return useMemo(() => entriesOf(rows), [entriesOf, rows]);
}
