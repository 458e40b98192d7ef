/** The points of a drill. */
import type { VerdictRow } from '../../simulation/domain/exercise/attempt.ts';
import {
  DANGEROUS_SCORE,
  GUESS_PRICE,
  HINT_PRICE,
  UNFINISHED_SCORE,
} from '../../simulation/domain/exercise/drill.ts';
import { formatPercent, formatQuantity } from '../../lib/format/format.ts';
import { sum } from '../../lib/format/numbers.ts';

/** A check or a question, and how much of it is met. */
export type ScorePart = Omit<VerdictRow, 'points'> & { share: number };

/** How often a learner did each thing that costs points. */
export type ChargedCounts = { hints: number; repairs: number; restarts: number };

const billOf = ({ hints, repairs, restarts }: ChargedCounts) =>
  [
    { kind: 'hints', name: 'hint', count: hints, price: HINT_PRICE },
    { kind: 'repairs', name: 'useless repair', count: repairs, price: GUESS_PRICE },
    { kind: 'repairs', name: 'needless restart', count: restarts, price: GUESS_PRICE },
  ] as const;

const deductionsOf = (charged: ChargedCounts): VerdictRow[] =>
  billOf(charged)
    .filter(({ count }) => count > 0)
    .map(({ kind, name, count, price }) => ({
      kind,
      text: formatQuantity(count, name),
      points: -count * price,
      of: 0,
      reason: `Each ${name} costs ${price} points.`,
    }));

/**
 * Returns the rows of the score, with deductions. Doing nothing breaks no limit, so limits earn points only as far as
 * the goals are met. Questions count as goals in a drill without goals.
 */
export const scoreRowsOf = (parts: readonly ScorePart[], charged: ChargedCounts): VerdictRow[] => {
  const hasGoals = parts.some(({ kind }) => kind === 'goal');
  const goals = parts.filter(({ kind }) => kind === (hasGoals ? 'goal' : 'question'));
  const achievement = hasGoals ? 'reached the goals' : 'answered the questions correctly';
  const reached = sum(goals.map(({ of, share }) => of * share)) / sum(goals.map(({ of }) => of));
  const scaled = `A limit counts only as far as you ${achievement}: ${formatPercent(reached)}.`;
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
  return [...rows, ...deductionsOf(charged)];
};

export const scoreOf = (rows: readonly VerdictRow[]): number =>
  Math.max(0, sum(rows.map(({ points }) => points)));

/** Adds a row that caps the score after a dangerous step or a missed essential condition. */
export const capped = (rows: VerdictRow[], { isDangerous = false, isUnfinished = false }): VerdictRow[] => {
  if (!isDangerous && !isUnfinished) return rows;
  const [maxScore, text] = isDangerous
    ? [DANGEROUS_SCORE, 'A dangerous answer or action']
    : [UNFINISHED_SCORE, 'A missed essential condition'];
  const points = maxScore - scoreOf(rows);
  const reason = `It leaves ${maxScore} points at most.`;
  return points < 0 ? [...rows, { kind: 'danger', text, points, of: 0, reason }] : rows;
};
