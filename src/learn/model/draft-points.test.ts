import { expect, it } from 'vitest';
import { pointsOf } from './draft-points.ts';

const pointsFor = (goals: (number | null)[], limits: (number | null)[]) => {
  const of = (kind: 'goal' | 'limit') => (fixed: number | null, place: number) => ({
    id: `${kind}${place}`,
    kind,
    fixed,
    isOn: true,
    isEssential: true,
    text: '',
    conditions: [],
    figure: null,
  });
  const checks = [...goals.map(of('goal')), ...limits.map(of('limit'))];
  const points = pointsOf({ checks, questions: [] });
  return checks.map(({ id }) => points.get(id)!);
};

it.each([
  ['nothing typed, then a goal has three times the points of a limit', [null], [null, null], [60, 20, 20]],
  ['typed points, then they stay and the others share the rest', [50], [10, null, null], [50, 10, 20, 20]],
  ['all typed with a sum of 50, then each is doubled', [30], [15, 5], [60, 30, 10]],
  ['100 typed for one, then the others keep one point each', [100], [null, null], [98, 1, 1]],
])('given %s', (_, goals, limits, expected) => expect(pointsFor(goals, limits)).toEqual(expected));

it('given any typed points, then all are at least 1 and add up to 100', () => {
  const typed = [null, 1, 7, 33, 99, 100];
  for (const [a, b, c] of typed.flatMap((x) => typed.flatMap((y) => typed.map((z) => [x, y, z])))) {
    const points = pointsFor([a, b], [c]);
    expect(points.reduce((sum, one) => sum + one)).toBe(100);
    expect(Math.min(...points)).toBeGreaterThanOrEqual(1);
  }
});
