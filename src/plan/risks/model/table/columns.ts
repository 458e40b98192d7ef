/** Lists what a table has played so far. */
import { harmMs, weightOf, isMiss } from '../../../../simulation/domain/failures/judge.ts';
import type { RiskTable } from './table.ts';
import {
  FAILURE_KINDS,
  type RunbookStrike,
  isOfRunbook,
} from '../../../../simulation/domain/failures/strike.ts';
import type { Cell, Column, Play } from '../../../../simulation/domain/failures/outcome.ts';
import { worstFirst, columnOf } from '../../../../simulation/domain/failures/column.ts';
import type { RunbookFailure } from '../../../../simulation/domain/failures/runbook.ts';

export const columnsIn = ({ columns }: Pick<RiskTable, 'columns'>): Column[] =>
  FAILURE_KINDS.flatMap((failure) => columns[failure] ?? []);

export const playsIn = (table: Pick<RiskTable, 'columns'>): Play[] =>
  columnsIn(table).flatMap((it) => it.plays);

export const cellsIn = (table: Pick<RiskTable, 'columns'>): Cell[] =>
  columnsIn(table).flatMap((it) => it.cells);

export const hasAllColumns = (table: Pick<RiskTable, 'columns'>): boolean =>
  columnsIn(table).length === FAILURE_KINDS.length;

/** Among equally bad results, that of the service that costs most. */
export const worstCellOf = ({ services }: Pick<RiskTable, 'services'>, cells: readonly Cell[]): Cell => {
  const weights = new Map(services.map((row) => [row.name, weightOf(row)]));
  const costOf = (cell: Cell) => harmMs(cell) * weights.get(cell.service)!;
  return cells.toSorted(
    (a, b) => (isMiss(a) && a.verdict === b.verdict && costOf(b) - costOf(a)) || worstFirst(a, b),
  )[0];
};

/** Returns the worst case of a failure among those that have a runbook. */
export const runbookStrikeOf = (
  { services, columns }: RiskTable,
  failure: RunbookFailure,
): RunbookStrike | null => {
  const plays = columns[failure]?.plays.filter(({ strike }) => isOfRunbook(strike)) ?? [];
  return columnOf(failure, services, plays).worst as RunbookStrike | null;
};
