/** The risks that remain with a design, for those who sign the paper or watch the story. */
import { sentences } from '../diagnosis/wording.ts';
import { roughText } from '../money/amount-text.ts';
import { termText } from '../money/plan-text.ts';
import { downtimeText, timeText } from './cell-text.ts';
import type { Column, Recommendation } from './recommend.ts';
import { ROW_LABELS, ROWS, type Row } from './targets.ts';

/** `otherwise`: what it would cost not to accept the risk; empty if no design helps. */
export type AcceptedRisk = { title: string; harm: string; otherwise: string };

/** The cheapest design that meets the same targets, and at least halves the downtime of a row. */
const otherwiseText = (row: Row, { cells, bill }: Column, result: Recommendation): string => {
  const better = result.all
    .filter(
      (one) =>
        one.missed.length === 0 && 2 * (one.cells[row]!.downtimeMs ?? Infinity) <= cells[row]!.downtimeMs!,
    )
    .toSorted((a, b) => a.bill.total - b.bill.total)
    .at(0);
  if (!better) return '';
  const cell = better.cells[row]!;
  const effect = cell.downtimeMs === 0 ? 'avoid that' : `cut that to ${downtimeText(cell, 'about ')}`;
  const more = roughText(better.bill.total - bill.total, result.currency);
  return `For ${more} more over ${termText(result)}, ${better.design.phrase} would ${effect}.`;
};

export const acceptedRisks = (column: Column, result: Recommendation, workingHour: number): AcceptedRisk[] =>
  ROWS.flatMap((row) => {
    const [cell, title] = [column.cells[row]!, ROW_LABELS[row]];
    if (cell.status !== 'accepted' || cell.downtimeMs === 0) return [];
    if (cell.downtimeMs === null) return { title, harm: 'the result is unknown.', otherwise: '' };
    const cost = row === 'patching' ? 0 : cell.workingHours * workingHour;
    const down = sentences(
      `${downtimeText(cell, 'about ')} down`,
      cost >= 1 && `(${roughText(cost, result.currency)})`,
    );
    const lost = cell.lostWorkMs > 0 ? `, and up to ${timeText(cell.lostWorkMs)} of work lost` : '';
    return { title, harm: `${down}${lost}.`, otherwise: otherwiseText(row, column, result) };
  });
