/** Enters cells as a person does, without a screen. */
import { newDatacenterFileOf } from '../../../../simulation/domain/new-datacenter/file.ts';
import { typicalMix } from '../../../../simulation/domain/new-datacenter/mix.ts';
import { INITIAL_ANSWERS, withAnswer } from '../../../../simulation/domain/new-datacenter/sizing.ts';
import type { FormValues } from '../../../../simulation/domain/new-datacenter/values.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { parseScenario } from '../../../../simulation/scenario/parse.ts';
import { edited, type Draft, type TableEdit } from '../draft/draft.ts';
import { paste } from '../draft/paste.ts';
import { check } from '../draft/problems.ts';
import type { Table } from '../draft/table.ts';
import { Workspace } from '../draft/workspace.ts';
import { TABLES } from '../tables/sections.ts';

/** What New datacenter proposes after these choices. */
export const proposed = (...choices: Partial<FormValues>[]): Scenario => {
  const { values } = [{ hosts: 3, machines: typicalMix(20) }, ...choices].reduce(withAnswer, INITIAL_ANSWERS);
  const read = parseScenario(newDatacenterFileOf(values));
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};

/** The machines of a food wholesaler, as its administrator keeps them in a spreadsheet. */
export const WHOLESALER_MACHINES = `Name	Memory (GB)	Disk (GB)	Replica
DC1	4	90	yes
DC2	4	90	
SQL	64	540	yes
ERP	32	180	yes
SCAN	8	90	yes
RDS1	32	180	
RDS2	32	180	
FILE	8	1,800	
PBX	8	90	
SHOP	8	90	
TIME	8	90	
TEMP	8	90	
MON	8	90	
PRINT	4	90	
`;

export class Entering {
  draft: Draft;
  /** What the last paste reported. */
  note = '';

  constructor(scenario: Scenario) {
    this.draft = { scenario, refused: [] };
  }

  edit(table: Table, change: (edit: TableEdit) => unknown): this {
    this.draft = edited(this.draft, table, change);
    return this;
  }

  /** Types into the cells of a row, by the titles of their columns. A row that does not exist is added. */
  type(table: Table, name: string, cells: Record<string, string> = {}): this {
    let current = name;
    if (!this.names(table).includes(name))
      this.edit(table, (edit) => (current = table.nameOf(edit.add(name)!)));
    for (const [title, text] of Object.entries(cells))
      this.edit(table, (edit) => {
        const row = edit.rows.get(current)!;
        edit.write(row, edit.columns.find((it) => it.title === title)!.id, text);
        current = table.nameOf(row);
      });
    return this;
  }

  remove(table: Table, ...names: string[]): this {
    return this.edit(table, (edit) => edit.remove(names.map((name) => edit.rows.get(name)!)));
  }

  /** Pastes with the cursor in the first row, or with `from` null in the row that adds. */
  paste(table: Table, text: string, from: string | null = null): this {
    return this.edit(table, (edit) => {
      const columns = edit.columns.slice(
        Math.max(
          0,
          edit.columns.findIndex(({ title }) => title === from),
        ),
      );
      this.note = paste(edit, text, {
        rows: from ? [...edit.rows.keys()] : [],
        columns: columns.map(({ id }) => id),
      });
    });
  }

  names(table: Table): string[] {
    return table.rows(new Workspace(this.draft.scenario)).map((row) => table.nameOf(row));
  }

  /** The texts of a row as the sheet shows them, by the titles of their columns. */
  shown(table: Table, name: string): Record<string, string> {
    const workspace = new Workspace(this.draft.scenario);
    const row = table.rows(workspace).find((it) => table.nameOf(it) === name)!;
    return Object.fromEntries(
      table.columns(workspace).flatMap((column) => {
        const field = column.field(row, workspace);
        return field ? [[column.title, `${field.isAssumed ? '~' : ''}${field.text}`]] : [];
      }),
    );
  }

  get problems(): string[] {
    const { cells, others } = check(this.draft.scenario, TABLES);
    return [
      ...[...this.draft.refused, ...cells].map(
        (it) => `${it.table.title}, ${it.row}, ${it.column}: ${it.refusal.reason}`,
      ),
      ...others.map(({ field, reason }) => `${field}: ${reason}`),
    ];
  }

  get saved(): Scenario {
    const { problems } = this;
    if (problems.length > 0) throw new Error(problems.join('\n'));
    return check(this.draft.scenario, TABLES).valid!;
  }
}
