import { useEffect, useEffectEvent, useMemo } from 'react';
import { fitColumns } from './grid-columns.ts';
import type { DataGridProps, GridSizing } from './grid-types.ts';

/** The columns that are shown, and their widths. The array stays the same while they do, or every row would be drawn again. */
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
