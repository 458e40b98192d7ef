/** What keys and the More menu do to the selected rows. */
import { formatQuantity } from '../../../../lib/format/format.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { change, replaceDraft, select, writeCells, type Cursor, type Editor } from '../editor.ts';
import { edited } from '../draft/draft.ts';
import type { CellRefusal } from '../draft/table.ts';
import { selectedRows, type SheetView } from './sheet-view.ts';

export const removeRows = (editor: Editor, { table, nameAt }: SheetView, rows: readonly number[]): void => {
  const names = rows.map(nameAt);
  if (!table.remove || names.length === 0) return;
  let refusal: CellRefusal | undefined;
  const draft = edited(editor.getState().draft, table, (edit) => {
    refusal = edit.remove(names.map((name) => edit.rows.get(name)!));
  });
  if (refusal) return editor.setState({ note: `${refusal.reason} ${refusal.next}` });
  select(editor, table, { row: rows[0], column: '' });
  replaceDraft(editor, draft, 'removal', `Removed ${listed(names)}.`);
};

/** Copies the first selected cell into the others. With one cell selected, it copies that into all rows below. */
export const fillDown = (editor: Editor, view: SheetView, cursor: Cursor): void => {
  const range = selectedRows(view, cursor);
  const [first, ...rest] = range.length > 1 ? range : selectedRows(view, { ...cursor, anchor: Infinity });
  const column = view.columns.find(({ id }) => id === cursor.column)!;
  if (column.kind === 'name' || rest.length === 0) return;
  const { text } = view.cellAt(first, column);
  writeCells(editor, view.table, [first, ...rest].map(view.nameAt), column.id, text);
  editor.setState({ note: `Filled ${formatQuantity(rest.length, 'row')} below ${view.nameAt(first)}.` });
};

export const moveRow = (
  editor: Editor,
  { table, rows, nameAt }: SheetView,
  cursor: Cursor,
  step: 1 | -1,
): void => {
  const other = cursor.row + step;
  if (!table.swap || Math.min(other, cursor.row) < 0 || Math.max(other, cursor.row) >= rows.length) return;
  change(editor, table, 'move', (edit) =>
    table.swap!(edit.workspace, edit.rows.get(nameAt(cursor.row))!, edit.rows.get(nameAt(other))!),
  );
  select(editor, table, { row: other, column: cursor.column });
};
