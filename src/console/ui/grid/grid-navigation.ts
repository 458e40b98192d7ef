import type { MenuPoint } from '../menus/menu.tsx';
import { columnText, type GridColumn, type GridEntry, type GridSort } from './grid-types.ts';

/** Returns the index of the current line, found by id. If that line is gone, returns the nearest index to its old one. */
export function locate<Row>(
  entries: readonly GridEntry<Row>[],
  cursor: { id: string; index: number } | null,
): number {
  if (!cursor || entries.length === 0) return -1;
  if (entries[cursor.index]?.id === cursor.id) return cursor.index;
  const found = entries.findIndex((entry) => entry.id === cursor.id);
  return found >= 0 ? found : Math.min(cursor.index, entries.length - 1);
}

/**
 * Returns the sort after a header click: the first sorts, the second reverses, the third restores the original order.
 * Numeric columns start descending.
 */
export function nextSort<Row>(sort: GridSort | null, column: GridColumn<Row>): GridSort | null {
  const first = column.numeric === true;
  if (sort?.column !== column.id) return { column: column.id, descending: first };
  return sort.descending === first ? { column: column.id, descending: !first } : null;
}

export function pointBelow(elementId: string): MenuPoint {
  const box = document.getElementById(elementId)?.getBoundingClientRect();
  return { x: (box?.left ?? 0) + 16, y: box?.bottom ?? 0 };
}

/** Returns the index of the line that contains an event's target, or null. */
export function entryIndexAt(target: EventTarget): number | null {
  const line = target instanceof Element ? target.closest<HTMLElement>('[data-entry]') : null;
  return line ? Number(line.dataset.entry) : null;
}

/** Returns the text that typeahead matches against. */
export function typeaheadTextOf<Row>(entry: GridEntry<Row>, column: GridColumn<Row> | undefined): string {
  if (entry.kind === 'group') return entry.text;
  return column ? columnText(column, entry.row) : '';
}
