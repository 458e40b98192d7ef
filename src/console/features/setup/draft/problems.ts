/** Checks a draft as its file will be checked, and finds the cell of each problem. */
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { asEntered } from '../../../../simulation/domain/setup/entered.ts';
import { parseScenario } from '../../../../simulation/scenario/parse.ts';
import type { ScenarioProblem } from '../../../../simulation/scenario/problems.ts';
import { toFile } from '../../../../simulation/scenario/to-file.ts';
import type { CellAddress } from './draft.ts';
import type { CellRefusal, Table } from './table.ts';
import { Workspace } from './workspace.ts';

export type CellProblem = CellAddress & { refusal: CellRefusal };

/** `others` concern parts of the file that no table shows. `valid` is the scenario as it would be saved. */
export type Checked = { valid: Scenario | null; cells: CellProblem[]; others: ScenarioProblem[] };

const located = (
  problem: ScenarioProblem,
  file: object,
  workspace: Workspace,
  tables: readonly Table[],
): CellProblem | null => {
  const [, list, index, key] = /^(\w+)\[(\d+)\](?:\.(\w+))?/.exec(problem.field) ?? [];
  const rows = tables.flatMap((table) => {
    if (!table.fileLists?.includes(list)) return [];
    // Entries without a name are shown in the order of the file.
    const { name } = (Reflect.get(file, list) as { name?: string }[]).at(Number(index))!;
    const row = table
      .rows(workspace)
      .find((it, i) => (name ? table.nameOf(it) === name : i === Number(index)));
    return row ? { table, row } : [];
  });
  const cells = rows.flatMap((it) => it.table.columns(workspace).map((column) => ({ ...it, column })));
  const cell =
    cells.find(
      ({ column, row }) =>
        (column.id === key || column.fileFields?.includes(key)) && column.field(row, workspace),
    ) ?? cells.at(0);
  if (!cell) return null;
  const { table, row, column } = cell;
  return {
    table,
    row: table.nameOf(row),
    column: column.id,
    refusal: column.explain?.(row, workspace) ?? problem,
  };
};

/** Without the rate, our prices in dollars would only get another sign. */
const lacksRate = ({ money }: Scenario, first: Scenario): boolean =>
  money?.exchangeRate === undefined && !['$', first.money?.currency].includes(money?.currency ?? '$');

/** `first`: the setup before the edit. */
export const check = (scenario: Scenario, tables: readonly Table[], first = scenario): Checked => {
  if (lacksRate(scenario, first)) {
    const table = tables.find(({ id }) => id === 'company')!;
    const refusal = {
      reason: 'Our prices are in US dollars.',
      next: 'Enter the value of one dollar in your currency.',
    };
    return { valid: null, cells: [{ table, row: 'Company', column: 'exchangeRate', refusal }], others: [] };
  }
  const file = toFile(scenario);
  const read = parseScenario(file);
  if (read.ok) return { valid: read.scenario, cells: [], others: [] };
  const workspace = new Workspace(scenario);
  const cells = read.problems.map((problem) => located(problem, file, workspace, tables));
  return {
    valid: null,
    cells: cells.filter((cell) => cell !== null),
    others: read.problems.filter((_, i) => cells[i] === null),
  };
};

/** Returns the file that saving would write for an edit of `first`. */
export const savedTextOf = (first: Scenario, edited: Scenario): string =>
  JSON.stringify(toFile(asEntered(first, edited)));
