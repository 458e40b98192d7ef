/** Builds the cells of a failure, each from the case that is worst for its service. */
import type { Cell, Column, Play } from './outcome.ts';
import { type Verdict, harmMs, type ServiceRow, cellOf, worseFailureFirst } from './judge.ts';
import type { FailureKind } from './strike.ts';

export const SEVERITY: Record<Verdict, number> = { met: 0, unjudged: 0, missed: 1, unknown: 2, noCopy: 3 };

/** What an import cannot tell must not hide a miss, or a wait for a repair, that is certain. */
const severityOf = ({ verdict, unknown, waitsFor }: Cell): number =>
  unknown === 'files' ? 0.25 : SEVERITY[verdict] || (waitsFor === 'hardware' ? 0.5 : 0);

export const worstFirst = (a: Cell, b: Cell): number =>
  severityOf(b) - severityOf(a) ||
  harmMs(b) - harmMs(a) ||
  Number(Boolean(b.overload)) - Number(Boolean(a.overload));

export const cellsOfPlay = (rows: readonly ServiceRow[], { strike, services }: Play): Cell[] =>
  rows.map((row, i) => cellOf(row, strike, services[i]));

/** Services run on different hosts and arrays, so each cell has the failure that is worst for its own service. */
export const columnOf = (failure: FailureKind, rows: readonly ServiceRow[], plays: Play[]): Column => {
  const judged = plays.map((play) => cellsOfPlay(rows, play)).sort(worseFailureFirst(rows));
  const cells = judged.at(0)?.map((_, i) => judged.map((all) => all[i]).sort(worstFirst)[0]) ?? [];
  return { failure, worst: judged.at(0)?.at(0)?.strike ?? null, plays, cells };
};
