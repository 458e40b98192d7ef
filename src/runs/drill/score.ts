/** The points of a drill. */
import type { VerdictRow } from '../../domain/learn/attempt.ts';
import { HINT_PRICE } from '../../domain/learn/drill.ts';
import { formatPercent, formatQuantity } from '../../format/format.ts';
import { sum } from '../../format/numbers.ts';

/** A check or a question, and how much of it is met. */
export type Part = Omit<VerdictRow, 'points'> & { share: number };

/** Doing nothing breaks no limit, so limits count only as far as the goals and questions are met. */
export const rowsOf = (parts: readonly Part[], hints: number): VerdictRow[] => {
  const goals = parts.filter(({ kind }) => kind !== 'limit');
  const reached = sum(goals.map(({ of, share }) => of * share)) / sum(goals.map(({ of }) => of));
  const scaled = `A limit counts only as far as you reached the goals: ${formatPercent(reached)}.`;
  let exact = 0;
  const rows = parts.map(({ share, ...row }): VerdictRow => {
    const isScaled = row.kind === 'limit' && share > 0 && reached < 1;
    // Rounding the running sum keeps the rows adding up to the rounded total.
    const before = Math.round(exact);
    exact += row.of * share * (isScaled ? reached : 1);
    return {
      ...row,
      points: Math.round(exact) - before,
      reason: isScaled ? `${row.reason} ${scaled}` : row.reason,
    };
  });
  const text = formatQuantity(hints, 'hint');
  const reason = `Each hint costs ${HINT_PRICE} points.`;
  return hints === 0 ? rows : [...rows, { kind: 'hints', text, points: -hints * HINT_PRICE, of: 0, reason }];
};

export const scoreOf = (rows: readonly VerdictRow[]): number =>
  Math.max(0, sum(rows.map(({ points }) => points)));
