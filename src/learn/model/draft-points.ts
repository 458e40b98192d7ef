/** Shares the points of a drill among its checks and questions, so that a trainer never has to add them up. */
import { sum } from '../../lib/format/numbers.ts';
import type { Draft } from './draft.ts';
import { FULL_SCORE } from '../../simulation/domain/exercise/drill.ts';

const WEIGHTS = { goal: 3, limit: 1, question: 2 };

/** Returns whole numbers of at least 1 that add up to `total`, nearly in proportion to the weights. */
const shareOut = (total: number, weights: readonly number[]): number[] => {
  const shares = weights.map(() => 1);
  const claim = (place: number) => weights[place] / (shares[place] + 0.5);
  for (let left = total - shares.length; left > 0 && shares.length > 0; left -= 1)
    shares[shares.reduce((best, _, place) => (claim(place) > claim(best) ? place : best), 0)] += 1;
  return shares;
};

/** Returns the points by id. Typed points stay as they are, unless they leave too few or too many for the others. */
export const pointsOf = ({ checks, questions }: Pick<Draft, 'checks' | 'questions'>): Map<string, number> => {
  const items = [
    ...checks.filter(({ isOn }) => isOn).map(({ id, fixed, kind }) => ({ id, fixed, weight: WEIGHTS[kind] })),
    ...questions.map(({ id, fixed }) => ({ id, fixed, weight: WEIGHTS.question })),
  ];
  const typed = items.flatMap(({ id, fixed }) => (fixed === null ? [] : { id, weight: fixed }));
  const free = items.filter(({ fixed }) => fixed === null);
  const wanted = sum(typed.map(({ weight }) => weight));
  const forTyped = free.length === 0 ? FULL_SCORE : Math.min(wanted, FULL_SCORE - free.length);
  const shared = (total: number, among: readonly { id: string; weight: number }[]) =>
    shareOut(
      total,
      among.map(({ weight }) => weight),
    ).map((points, place) => [among[place].id, points] as const);
  return new Map([...shared(forTyped, typed), ...shared(FULL_SCORE - forTyped, free)]);
};
