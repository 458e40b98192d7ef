/** What the keys do in a sheet, and what entering a text does. */
import type { KeyboardEvent } from 'react';
import { change, select, writeCells, type Cursor, type Editor } from '../editor.ts';
import { NEW_ROW } from '../draft/draft.ts';
import { Workspace } from '../draft/workspace.ts';
import { moved } from './moves.ts';
import { fillDown, moveRow, removeRows } from './row-commands.ts';
import { selectedRows, sheetViewOf, type SheetView } from './sheet-view.ts';

const columnOf = ({ columns }: SheetView, { column }: Cursor) => columns.find(({ id }) => id === column)!;

/** Enters a text in the selected cell, or in all cells of a selected range. */
export const enter = (editor: Editor, view: SheetView, cursor: Cursor, typed: string): void => {
  const text = typed.trim();
  const range = columnOf(view, cursor).kind === 'name' ? [] : selectedRows(view, cursor);
  const rows = (range.length > 0 ? range : [cursor.row]).map(view.nameAt);
  if (rows[0] === NEW_ROW && text === '') return revert(editor, view, cursor);
  writeCells(editor, view.table, rows, cursor.column, text);
  // A new row may not pass the filter.
  editor.setState({ written: cursor, ...(rows[0] === NEW_ROW && { filter: '' }) });
};

const revert = (editor: Editor, view: SheetView, cursor: Cursor): void => {
  if (!view.cellAt(cursor.row, columnOf(view, cursor)).isRefused) return;
  change(editor, view.table, 'entry', (edit) =>
    edit.revert(edit.rows.get(view.nameAt(cursor.row)) ?? null, cursor.column),
  );
};

/** The cell whose problem is shown: the selected one, or else the one that was just entered. */
export const problemCellIn = (view: SheetView, cursor: Cursor, written: Cursor | null): Cursor | undefined =>
  [cursor, written ?? cursor].find((it) => {
    const isShown = view.lines.includes(it.row) && view.columns.some(({ id }) => id === it.column);
    return isShown && view.cellAt(it.row, columnOf(view, it)).refusal;
  });

export const repair = (editor: Editor, view: SheetView, cell: Cursor | undefined): void => {
  const offered = cell && view.cellAt(cell.row, columnOf(view, cell)).refusal?.repair;
  if (offered) enter(editor, view, { row: cell.row, column: cell.column }, offered.text);
};

const clear = (editor: Editor, view: SheetView, cursor: Cursor): void => {
  if (cursor.column === view.columns[0].id) removeRows(editor, view, selectedRows(view, cursor));
  else if (view.cellAt(cursor.row, columnOf(view, cursor)).field?.write) enter(editor, view, cursor, '');
};

const commandFor = (
  editor: Editor,
  view: SheetView,
  cursor: Cursor,
  event: KeyboardEvent,
): (() => void) | undefined => {
  const { key, altKey, shiftKey } = event;
  if (event.ctrlKey || event.metaKey)
    return {
      d: () => fillDown(editor, view, cursor),
      Enter: () => repair(editor, view, problemCellIn(view, cursor, editor.getState().written)),
    }[key];
  if (altKey && shiftKey)
    return {
      ArrowUp: () => moveRow(editor, view, cursor, -1),
      ArrowDown: () => moveRow(editor, view, cursor, 1),
    }[key];
  if (key === 'Escape' && view.cellAt(cursor.row, columnOf(view, cursor)).isRefused)
    return () => revert(editor, view, cursor);
  return key === 'Delete' ? () => clear(editor, view, cursor) : undefined;
};

/** The sheet after an entry, which may have added a row. */
const viewAfter = (editor: Editor, { table, columns, lines, rows }: SheetView): SheetView => {
  const state = editor.getState();
  const after = sheetViewOf(table, {
    ...state,
    workspace: new Workspace(state.draft.scenario),
    problems: [],
  });
  // An entry can take its own row out of the filter, and the cursor still moves on from there.
  return { ...after, columns, lines: after.rows.length === rows.length ? lines : after.lines };
};

export const pressKey = (
  editor: Editor,
  view: SheetView,
  cursor: Cursor,
  event: KeyboardEvent,
  typed: string | null,
): void => {
  if (typed !== null) enter(editor, view, cursor, typed);
  const command = typed === null ? commandFor(editor, view, cursor, event) : undefined;
  const next = command ? null : moved(typed === null ? view : viewAfter(editor, view), cursor, event);
  if (!command && !next) return;
  event.preventDefault();
  event.stopPropagation();
  if (next) select(editor, view.table, next);
  else command!();
};
