/** The menu of what is rarely needed: commands for rows, all columns, spreadsheet files and the JSON. */
import { useStore } from 'zustand';
import { problemText, type Book, type TableProblem } from '../../../lib/tables/sheet.ts';
import type { Action } from '../../ui/menus/action.ts';
import { MenuButton } from '../../ui/menus/menu.tsx';
import { openFile, pasteInto, travel, type Editor } from './editor.ts';
import { fillDown, moveRow, removeRows } from './sheet/row-commands.ts';
import { cursorIn, pasteTargetOf, selectedRows, type SheetView } from './sheet/sheet-view.ts';

type ChooseFile = (take: (file: File) => void, several: boolean, kinds: string) => void;

type ReadBook = (file: Blob) => Promise<Book | { problem: TableProblem }>;

export type MoreProps = {
  editor: Editor;
  view: SheetView;
  chooseFile: ChooseFile;
  readBook: ReadBook;
  onImport?: (() => void) | undefined;
};

/** Rows without headings are added after the last one. */
export const endOf = (view: SheetView) =>
  pasteTargetOf(view, { row: view.rows.length, column: view.columns[0].id });

const readFile = async (editor: Editor, view: SheetView, file: File, readBook: ReadBook): Promise<void> => {
  const book = await readBook(file).catch((error: unknown) => ({
    problem: { reason: (error as Error).message, next: '' },
  }));
  if ('problem' in book) editor.setState({ note: `${file.name} was not read. ${problemText(book.problem)}` });
  else pasteInto(editor, view.table, book, endOf(view));
};

export function MoreMenu({ editor, view, chooseFile, readBook, onImport }: MoreProps) {
  const { table } = view;
  const { cursors, showsAll, future, past } = useStore(editor);
  const cursor = cursorIn(view, cursors[table.id]);
  const rows = selectedRows(view, cursor);
  const noRow = rows.length === 0 ? 'Select a row first.' : undefined;
  const isName = cursor.column === view.columns[0].id;
  const actions: (Action | false | undefined)[] = [
    !table.isForm && {
      id: 'fill',
      label: 'Fill down',
      shortcut: 'Ctrl+D',
      disabled: isName ? 'Select a cell that is not a name.' : noRow,
      run: () => fillDown(editor, view, cursor),
    },
    table.swap && {
      id: 'up',
      label: 'Move up',
      shortcut: 'Alt+Shift+↑',
      disabled: noRow,
      run: () => moveRow(editor, view, cursor, -1),
    },
    table.swap && {
      id: 'down',
      label: 'Move down',
      shortcut: 'Alt+Shift+↓',
      disabled: noRow,
      run: () => moveRow(editor, view, cursor, 1),
    },
    table.remove && {
      id: 'remove',
      label: rows.length > 1 ? `Remove ${rows.length} rows` : `Remove ${view.nameAt(cursor.row) || 'row'}`,
      disabled: noRow,
      run: () => removeRows(editor, view, rows),
    },
    future.length > 0 && {
      id: 'redo',
      label: `Redo ${future.at(-1)!.label}`,
      shortcut: 'Ctrl+Y',
      run: () => travel(editor, 'future'),
    },
    {
      id: 'all',
      label: 'All columns and names',
      checked: showsAll,
      run: () => editor.setState({ showsAll: !showsAll }),
    },
    table.add && {
      id: 'read',
      label: `Read ${table.title.toLowerCase()} from a spreadsheet…`,
      run: () =>
        chooseFile((file) => void readFile(editor, view, file, readBook), false, '.xlsx,.csv,.tsv,.txt'),
    },
    onImport && {
      id: 'import',
      label: 'Import an inventory…',
      disabled:
        past.length > 0 ? 'An import opens another datacenter. Save or undo your changes first.' : undefined,
      run: onImport,
    },
    { id: 'file', label: 'Edit the file (JSON)', run: () => openFile(editor) },
  ];
  return <MenuButton label="More" actions={actions.filter((it) => typeof it === 'object')} />;
}
