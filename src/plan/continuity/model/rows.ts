/** What to show first of a table that is too large for its place. */
import type { FailureKind } from '../../../simulation/domain/runbook/runbook.ts';
import { columnsIn, SEVERITY, worstFirst } from './judge.ts';
import { harmMs, weightOf, worseFailureFirst } from '../../../simulation/domain/runbook/judge.ts';
import type { Cell, Continuity } from './table.ts';
import { sumOf } from '../../../lib/format/numbers.ts';

type Rest = { count: number; cells: Partial<Record<FailureKind, Cell>> };

/** Returns the indexes of the `count` worst services in the order of their rows, and the worst cells of the others. */
export const worstRows = (table: Continuity, count: number): { shown: number[]; rest: Rest | null } => {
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
export const failuresWorstFirst = (table: Continuity): FailureKind[] =>
  columnsIn(table)
    .sort((a, b) => worseFailureFirst(table.services)(a.cells, b.cells))
    .map(({ failure }) => failure);
