/** Where each key takes the cursor of a sheet. */
import { clamp } from '../../../../lib/format/numbers.ts';
import type { Cursor } from '../editor.ts';
import type { SheetView } from './sheet-view.ts';

export type Keys = { key: string; shiftKey: boolean; ctrlKey: boolean; metaKey: boolean };

const PAGE = 12;
const ROWS: Partial<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1, PageDown: PAGE, PageUp: -PAGE };
const COLUMNS: Partial<Record<string, number>> = {
  ArrowRight: 1,
  ArrowLeft: -1,
  End: Infinity,
  Home: -Infinity,
};

/** Tab passes over the cells that take no entry. Returns null at either end of the table. */
const tabbed = (view: SheetView, { row, column }: Cursor, step: 1 | -1): Cursor | null => {
  const { lines, columns, rows } = view;
  const first = lines.indexOf(row) * columns.length + columns.findIndex(({ id }) => id === column);
  for (let at = first + step; at >= 0 && at < lines.length * columns.length; at += step) {
    const [next, index] = [lines[Math.floor(at / columns.length)], at % columns.length];
    if (next < rows.length ? view.cellAt(next, columns[index]).field?.write : index === 0)
      return { row: next, column: columns[index].id };
  }
  return null;
};

/** Returns null for a key that does not move the cursor within the sheet. */
export const moved = (
  view: SheetView,
  cursor: Cursor,
  { key, shiftKey, ctrlKey, metaKey }: Keys,
): Cursor | null => {
  if (key === 'Tab') return tabbed(view, cursor, shiftKey ? -1 : 1);
  const { lines, columns } = view;
  const far = ctrlKey || metaKey ? Infinity : 1;
  const rowBy = (steps: number) => lines[clamp(lines.indexOf(cursor.row) + steps, 0, lines.length - 1)];
  if (key === 'Enter') return { row: rowBy(shiftKey ? -1 : 1), column: cursor.column };
  const [down, right] = [ROWS[key], COLUMNS[key]];
  if (down !== undefined)
    return {
      row: rowBy(down * far),
      column: cursor.column,
      ...(shiftKey && { anchor: cursor.anchor ?? cursor.row }),
    };
  if (right === undefined) return null;
  const index = clamp(
    columns.findIndex(({ id }) => id === cursor.column) + right * far,
    0,
    columns.length - 1,
  );
  const isCorner = far > 1 && !Number.isFinite(right);
  return { row: isCorner ? rowBy(right) : cursor.row, column: columns[index].id };
};
