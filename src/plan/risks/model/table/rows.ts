/** What to show first of a table that is too large for its place. */
import { columnsIn } from './columns.ts';
import { harmMs, weightOf, worseFailureFirst } from '../../../../simulation/domain/failures/judge.ts';
import type { RiskTable, Purchase } from './table.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import {
  type FailureKind,
  type RunbookStrike,
  isEveryday,
} from '../../../../simulation/domain/failures/strike.ts';
import { SEVERITY, worstFirst } from '../../../../simulation/domain/failures/column.ts';
import type { Cell } from '../../../../simulation/domain/failures/outcome.ts';

type Rest = { count: number; cells: Partial<Record<FailureKind, Cell>> };

/** With one row for all others, the page Risks fits a window of 720 px. */
export const SHOWN_ROWS = 5;

/** Returns the indexes of the `count` worst services in the order of their rows, and the worst cells of the others. */
export const worstRows = (table: RiskTable, count: number): { shown: number[]; rest: Rest | null } => {
  const all = [...table.services.keys()];
  // A row for the others would take the place of the only other one.
  if (all.length <= count + 1) return { shown: all, rest: null };
  const columns = columnsIn(table);
  const severities = all.map((i) => sumOf(columns, ({ cells }) => SEVERITY[cells[i].verdict] ** 3));
  const costs = all.map((i) => sumOf(columns, ({ cells }) => harmMs(cells[i])) * weightOf(table.services[i]));
  const ranked = all.sort((a, b) => severities[b] - severities[a] || costs[b] - costs[a]);
  const others = ranked.slice(count);
  const cells = columns.map(
    (it) => [it.failure, others.map((i) => it.cells[i]).sort(worstFirst)[0]] as const,
  );
  return {
    shown: ranked.slice(0, count).sort((a, b) => a - b),
    rest: { count: others.length, cells: Object.fromEntries(cells) },
  };
};

/** Returns the failures that have been played. */
export const failuresWorstFirst = (table: RiskTable): FailureKind[] =>
  columnsIn(table)
    .sort((a, b) => worseFailureFirst(table.services)(a.cells, b.cells))
    .map(({ failure }) => failure);

/** Returns the first fix of a disaster or the attack, and the case to show: the one that it helps, or else the worst. */
export const worstDisasterOf = (
  table: RiskTable,
): { strike: RunbookStrike; purchase: Purchase | null } | null => {
  const failures = failuresWorstFirst(table).filter((it) => !isEveryday(it));
  const [helped] = failures.flatMap((failure) =>
    table.purchases.flatMap((purchase) => {
      const strike = purchase.gains[failure]?.before.strike;
      return strike ? { strike: strike as RunbookStrike, purchase } : [];
    }),
  );
  const strike = failures.length > 0 && (table.columns[failures[0]]!.worst as RunbookStrike | null);
  return (helped as typeof helped | undefined) ?? (strike ? { strike, purchase: null } : null);
};
