import { expect, it } from 'vitest';
import type { ResultRow } from '../../model/result.ts';
import { attemptsBadgeOf, gridColumns } from './result-columns.ts';

const attempt = (attempts: number, score: number) =>
  ({
    result: { attempts, drill: { title: 'A' }, savedAt: '2026-03-02T10:00:00Z' },
    check: { outcome: 'verified', reason: '', played: { score, passed: score >= 70 } },
    sameAs: [],
  }) as unknown as ResultRow;

it('given a failed attempt and then a pass, then the cell shows the best score and the first', () => {
  expect(attemptsBadgeOf([attempt(2, 80), attempt(1, 60)])).toEqual({
    status: 'good',
    text: '80 (first 60)',
    says: '80 points, passed, 60 at first',
  });
});

it('given a first attempt that stayed the best, then the cell shows one score', () => {
  expect(attemptsBadgeOf([attempt(1, 80), attempt(2, 60)]).text).toBe('80');
});

it('given the grid as CSV, then the first score of each drill follows the columns of the items', () => {
  const columns = gridColumns([
    { kind: 'drill', title: 'A' },
    { kind: 'lesson', title: 'B' },
    { kind: 'drill', title: 'C' },
  ]);
  const ada = { key: 'ada', name: 'Ada', results: [attempt(2, 100), attempt(1, 60)], handIns: [] };
  expect(columns.map(({ title, value }) => [title, value(ada)])).toEqual([
    ['Learner', 'Ada'],
    ['Drill: A', 100],
    ['Lesson: B', undefined],
    ['Drill: C', undefined],
    ['First score: A', 60],
    ['First score: C', undefined],
  ]);
});
