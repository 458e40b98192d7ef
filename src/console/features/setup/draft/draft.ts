/** The unsaved state of Setup, and the one way to change it. Nothing here knows the screen. */
import { settle } from './settle.ts';
import type { Column, NumberStyle, CellRefusal, Table } from './table.ts';
import { Workspace, type EditedScenario } from './workspace.ts';

/** `row` is the name of the row, or `NEW_ROW`. */
export type CellAddress = { table: Table; row: string; column: string };

export const NEW_ROW = '';

/** A text that was not accepted. The scenario keeps the last value that was. */
export type RefusedCell = CellAddress & { text: string; style: NumberStyle; refusal: CellRefusal };

export type Draft = { scenario: EditedScenario; refused: readonly RefusedCell[] };

type Pending = Pick<RefusedCell, 'text' | 'style' | 'refusal'>;

/** One edit of one table. Refused texts are held by their row, so that they follow it when it is renamed. */
export class TableEdit {
  readonly table: Table;
  readonly workspace: Workspace;
  readonly columns: readonly Column[];
  readonly #rows: Map<string, object>;
  readonly #refused = new Map<object | null, Map<string, Pending>>();

  constructor(table: Table, workspace: Workspace, refused: readonly RefusedCell[]) {
    table.open?.(workspace);
    workspace.invalidate();
    this.table = table;
    this.workspace = workspace;
    this.columns = table.columns(workspace);
    this.#rows = new Map(table.rows(workspace).map((row) => [table.nameOf(row), row]));
    for (const cell of refused) {
      const row = cell.row === NEW_ROW ? null : this.#rows.get(cell.row);
      if (row !== undefined) this.#note(row, cell.column, cell);
    }
  }

  /** The rows by the names that they had when the edit began. */
  get rows(): ReadonlyMap<string, object> {
    return this.#rows;
  }

  write(row: object, columnId: string, text: string, style: NumberStyle = {}): void {
    const field = this.columns.find(({ id }) => id === columnId)?.field(row, this.workspace);
    // A shown number is rounded, so the same text again must not change the value. It does confirm an assumed one.
    const isSame = field?.text === text && !field.isAssumed && style.unit === undefined && !style.mark;
    const refusal = isSame ? undefined : field?.write?.(text, style);
    this.#note(row, columnId, refusal && { text, style, refusal });
  }

  /** A row whose name is refused is still added, under the nearest name, so that its other cells have a place. */
  add(text: string): object | null {
    const added = this.table.add!(this.workspace, text);
    const [{ id, kind }] = this.columns;
    this.#note(null, id, 'row' in added ? undefined : { text, style: {}, refusal: added });
    if (!('row' in added)) return null;
    if (kind === 'name') this.write(added.row, id, text);
    return added.row;
  }

  remove(rows: readonly object[]): CellRefusal | undefined {
    const refusal = this.table.remove!(this.workspace, rows);
    if (!refusal) for (const row of rows) this.#refused.delete(row);
    return refusal;
  }

  /** Forgets a refused text, so that the cell shows its last valid value again. */
  revert(row: object | null, column: string): void {
    this.#note(row, column, undefined);
  }

  /** Writes the refused texts again, because another edit may have made them possible. */
  retry(): void {
    for (const [row, cells] of this.#refused)
      if (row) for (const [column, { text, style }] of cells) this.write(row, column, text, style);
  }

  refusedCells(): RefusedCell[] {
    const { table } = this;
    return [...this.#refused].flatMap(([row, cells]) =>
      Array.from(cells, ([column, { text, style, refusal }]) => ({
        table,
        row: row ? table.nameOf(row) : NEW_ROW,
        column,
        text,
        style,
        refusal,
      })),
    );
  }

  #note(row: object | null, column: string, pending: Pending | undefined): void {
    if (!pending) this.#refused.get(row)?.delete(column);
    else this.#refused.set(row, (this.#refused.get(row) ?? new Map<string, Pending>()).set(column, pending));
  }
}

/** Copies through JSON, because `structuredClone` would keep a list shared that several rows of a new file have. */
const copyOf = (scenario: EditedScenario) => JSON.parse(JSON.stringify(scenario)) as EditedScenario;

/** Returns the draft after a change of one table. Whatever the change does not touch stays as it is in the file. */
export const edited = (draft: Draft, table: Table, change: (edit: TableEdit) => void): Draft => {
  const workspace = new Workspace(copyOf(draft.scenario));
  const byTable = Map.groupBy(draft.refused, (cell) => cell.table);
  const edit = new TableEdit(table, workspace, byTable.get(table) ?? []);
  change(edit);
  edit.retry();
  byTable.delete(table);
  const refused = [...byTable].flatMap(([other, cells]) => {
    const again = new TableEdit(other, workspace, cells);
    again.retry();
    return again.refusedCells();
  });
  settle(workspace, draft.scenario);
  return { scenario: workspace.scenario, refused: [...edit.refusedCells(), ...refused] };
};
