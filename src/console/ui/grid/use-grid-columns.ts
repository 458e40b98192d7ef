import { useEffect, useEffectEvent, useMemo } from 'react';
import { fitColumns } from './grid-columns.ts';
import type { DataGridProps, GridSizing } from './grid-types.ts';

/**
 * Returns the shown columns and their widths. The array is stable while the same columns are shown, or every row would
 * re-render.
 */
export function useGridColumns<Row>(
  props: DataGridProps<Row>,
  sizing: GridSizing,
  { width, scale }: { width: number; scale: number },
) {
  const { columns: all, rows, hiddenColumns, pinnedColumns: pinned = [] } = props;
  const isAskedFor = (id: string) => width === 0 || pinned.includes(id) || props.sort?.column === id;
  const wanted = all.filter(
    ({ id, onRequest }) => !hiddenColumns?.includes(id) && (!onRequest || isAskedFor(id)),
  );
  const widths = fitColumns(wanted, { rows, width, scale, sizing, pinned });
  const ids = Object.keys(widths).join();
  const columns = useMemo(() => all.filter(({ id }) => ids.split(',').includes(id)), [all, ids]);
  const report = useEffectEvent((shown: string) => props.onColumnsShown?.(shown.split(',')));
  useEffect(() => report(ids), [ids]);
  return { columns, widths };
}
