/** The state of the open Setup dialog: the draft with its Undo steps, and what is selected. */
import { createStore, type StoreApi } from 'zustand';
import { UnreadableTableError, problemText, type Book } from '../../../lib/tables/sheet.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { edited, NEW_ROW, type CellAddress, type Draft, type TableEdit } from './draft/draft.ts';
import { paste, type PasteTarget } from './draft/paste.ts';
import type { Table } from './draft/table.ts';
import { isBroken, typedFileOf, type TypedFile } from './draft/typed-file.ts';
import { Workspace } from './draft/workspace.ts';
import { sectionOf, sectionWith, type SectionId } from './tables/sections.ts';

/** `row` counts all rows of the table, and the one after them adds. `anchor` is the other end of a range of rows. */
export type Cursor = { row: number; column: string; anchor?: number };

/** `label` completes "Undo …". `table` is where the step was taken. */
type Step = { draft: Draft; label: string; table: Table };

export type TypedCell = CellAddress & { text: string };

export type EditorState = {
  draft: Draft;
  /** The text in a field that has not been entered yet. */
  typing: TypedCell | null;
  /** The setup before the edit. */
  first: Scenario;
  /** Set while the text of the file is shown in place of the tables. */
  file: TypedFile | null;
  past: readonly Step[];
  future: readonly Step[];
  section: SectionId;
  /** The table that was used last. */
  table: Table;
  cursors: Readonly<Partial<Record<string, Cursor>>>;
  /** The table whose selected cell takes the focus when it is next drawn. */
  focusIn: Table | null;
  /** The cell that was last written. Its refusal stays in sight when the cursor has moved on. */
  written: Cursor | null;
  filter: string;
  showsAll: boolean;
  /** What the last edit did, if that is not plain to see. */
  note: string;
};

export type Editor = StoreApi<EditorState>;

const MAX_STEPS = 100;

/** Where Setup opens: at a row of the section's main table by its name, or with an empty name at the row that adds. */
export type SetupStart = {
  section?: SectionId;
  row?: string;
};

export const createEditor = (scenario: Scenario, { section = 'company', row }: SetupStart): Editor => {
  const editor = createStore<EditorState>(() => ({
    first: scenario,
    draft: { scenario, refused: [] },
    typing: null,
    file: null,
    past: [],
    future: [],
    section,
    table: sectionWith(section).main,
    cursors: {},
    focusIn: null,
    written: null,
    filter: '',
    showsAll: false,
    note: '',
  }));
  goToStart(editor, { section, row });
  return editor;
};

export const goToStart = (editor: Editor, { section = 'company', row }: SetupStart): void => {
  if (row === undefined) enterSection(editor, section);
  else goToCell(editor, { table: sectionWith(section).main, row, column: 'name' });
};

/** Opens a section with the focus in its first cell. */
export const enterSection = (editor: Editor, section: SectionId): void => {
  openSection(editor, section);
  select(editor, sectionWith(section).tables[0], { row: 0, column: 'name' });
};

export const openSection = (editor: Editor, section: SectionId): void =>
  editor.setState({ section, table: sectionWith(section).main, filter: '', note: '', written: null });

export const select = (editor: Editor, table: Table, cursor: Cursor): void =>
  editor.setState(({ cursors }) => ({ table, cursors: { ...cursors, [table.id]: cursor }, focusIn: table }));

export const goToCell = (editor: Editor, { table, row, column }: CellAddress): void => {
  const rows = table.rows(new Workspace(editor.getState().draft.scenario));
  const index = row === NEW_ROW ? rows.length : rows.findIndex((it) => table.nameOf(it) === row);
  editor.setState({ section: sectionOf(table), filter: '' });
  select(editor, table, { row: Math.max(0, index), column });
};

export const replaceDraft = (editor: Editor, next: Draft, label: string, note = ''): void =>
  editor.setState(({ draft, past, table }) => ({
    draft: next,
    typing: null,
    past: [...past.slice(1 - MAX_STEPS), { draft, label, table }],
    future: [],
    note,
  }));

/** Makes one step of Undo. `change` may return a note. */
export const change = (
  editor: Editor,
  table: Table,
  label: string,
  apply: (edit: TableEdit) => string | void,
): void => {
  let note = '';
  const next = edited(editor.getState().draft, table, (edit) => (note = apply(edit) ?? ''));
  editor.setState({ table });
  replaceDraft(editor, next, label, note);
};

/** Writes a text into the same column of these rows. */
export const writeCells = (
  editor: Editor,
  table: Table,
  rows: readonly string[],
  column: string,
  text: string,
): void =>
  change(editor, table, rows.length > 1 ? 'entries' : 'entry', (edit) => {
    for (const row of rows)
      if (row === NEW_ROW) edit.add(text);
      else edit.write(edit.rows.get(row)!, column, text);
  });

export const pasteInto = (editor: Editor, table: Table, source: string | Book, target: PasteTarget): void => {
  const { refused } = editor.getState().draft;
  try {
    change(editor, table, 'paste', (edit) => paste(edit, source, target));
  } catch (error) {
    if (!(error instanceof UnreadableTableError)) throw error;
    return editor.setState({ note: `Nothing was pasted. ${problemText(error.problem)}` });
  }
  const now = editor.getState().draft.refused.filter((it) => it.table === table);
  if (now.length > refused.filter((it) => it.table === table).length) goToCell(editor, now[0]);
};

/** Undoes a step, or with `future` does it again. */
export const travel = (editor: Editor, from: 'past' | 'future'): void =>
  editor.setState((state) => {
    const step = state[from].at(-1);
    if (!step) return {};
    const to = from === 'past' ? 'future' : 'past';
    return {
      draft: step.draft,
      [from]: state[from].slice(0, -1),
      [to]: [...state[to], { ...step, draft: state.draft }],
      section: sectionOf(step.table),
      table: step.table,
      note: '',
      written: null,
    };
  });

export const openFile = (editor: Editor): void =>
  editor.setState(({ draft }) => ({ file: typedFileOf(draft.scenario) }));

/** Takes the text of the file into the draft, and returns to the tables. Returns false while the text has errors. */
export const closeFile = (editor: Editor): boolean => {
  const { draft, file } = editor.getState();
  if (isBroken(file)) return false;
  if (file?.scenario) replaceDraft(editor, { ...draft, scenario: file.scenario }, 'change of the file');
  editor.setState({ file: null });
  return true;
};
