import { useEffect, useEffectEvent, useRef, type RefObject } from 'react';
import { entryElementId } from './grid-row.tsx';
import type { DataGridProps, GridEntry } from './grid-types.ts';

/** Calls `show` for the line with this id when the id changes, or when the line appears later. */
export function useReveal<Row>(
  id: string | null | undefined,
  entries: readonly GridEntry<Row>[],
  show: (index: number) => void,
): void {
  const shown = useRef<typeof id>(null);
  const place = useRef(-1);
  const reveal = useEffectEvent(show);
  useEffect(() => {
    // Search for the line only if it is not at its cached index.
    if (!id) place.current = -1;
    else if (entries[place.current]?.id !== id) place.current = entries.findIndex((entry) => entry.id === id);
    const found = place.current >= 0 ? id : null;
    if (found && found !== shown.current) reveal(place.current);
    shown.current = found;
  }, [id, entries]);
}

const worstIn = <Row>(entries: readonly GridEntry<Row>[], impact: (row: Row) => number = () => 0): number => {
  const impacts = entries.map((entry) => (entry.kind === 'row' ? impact(entry.row) : -1));
  return impacts.indexOf(impacts.reduce((a, b) => Math.max(a, b)));
};

/**
 * Selects the row with the highest impact, or else the first row, if nothing is selected or a new filter hides the
 * selection. Live data never changes a selection.
 */
export function useFirstSelected<Row>(
  { selectFirst, impactOf, filterText }: DataGridProps<Row>,
  entries: readonly GridEntry<Row>[],
  selection: ReadonlySet<string>,
  select: (index: number) => void,
): void {
  const canSelect = selectFirst === true && entries.some(({ kind }) => kind === 'row');
  const isMissing = canSelect && selection.size === 0;
  const check = useEffectEvent(() => {
    if (!canSelect || entries.some(({ id }) => selection.has(id))) return;
    // With a filter, the user expects the first match.
    select(worstIn(entries, filterText ? undefined : impactOf?.()));
  });
  useEffect(() => {
    if (isMissing || filterText) check();
  }, [isMissing, filterText]);
}

/** More new rows than this are not flashed: they mean a different list, or a stream that would flicker. */
const MAX_ARRIVALS = 6;

/**
 * Flashes the rows that are added to a list. The whole list is searched only when a line is rendered that was not
 * rendered before.
 */
export function useArrivals<Row>(
  gridId: string,
  { rows, getRowId }: DataGridProps<Row>,
  drawn: readonly string[],
): void {
  const last = useRef({ rows, drawn });
  useEffect(() => {
    const before = last.current;
    last.current = { rows, drawn };
    const added = drawn.filter((id) => !before.drawn.includes(id));
    if (before.rows === rows || added.length === drawn.length || added.length > MAX_ARRIVALS) return;
    for (const id of added) {
      if (before.rows.some((row) => getRowId(row) === id)) continue;
      const line = document.getElementById(entryElementId(gridId, id));
      line?.setAttribute('data-arrived', '');
      // Remove the attribute afterward, or re-sorting the line would replay its animation.
      line?.addEventListener('animationend', () => line.removeAttribute('data-arrived'), { once: true });
    }
  });
}

/** Reports how many rows pass the filter. */
export function useCount<Row>(
  entries: readonly GridEntry<Row>[],
  isGrouped: boolean,
  onCount: ((count: number) => void) | undefined,
): void {
  const count = isGrouped
    ? entries.reduce((sum, entry) => sum + (entry.kind === 'group' ? entry.count : 0), 0)
    : entries.length;
  const reportCount = useEffectEvent((rows: number) => onCount?.(rows));
  useEffect(() => reportCount(count), [count]);
}

/** Moves the focus to the grid if the view held it while the list was loading (`layout/view-focus.ts`). */
export function useFocusOfView(grid: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    if (document.activeElement?.matches('main')) grid.current?.focus();
  }, [grid]);
}
