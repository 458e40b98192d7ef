import { expect, it } from 'vitest';
import {
  bestScore,
  NO_PROGRESS,
  progressText,
  readProgress,
  withLesson,
  withScore,
  withWatched,
} from './progress.ts';

it('given scores and lessons, when they are saved and read, then the best score and each lesson are there once', () => {
  const scored = [70, 95, 40].reduce((progress, score) => withScore(progress, 'a-drill', score), NO_PROGRESS);
  const progress = withLesson(withLesson(scored, 'of-a-newer-version'), 'of-a-newer-version');
  expect(readProgress(progressText(withWatched(withWatched(progress, 'story-a'), 'story-a')))).toEqual({
    ok: true,
    progress: { lessons: ['of-a-newer-version'], drills: { 'a-drill': 95 }, watched: ['story-a'] },
  });
  expect(bestScore(progress, 'constructor')).toBeNull();
});

const fileWith = (fields: object) =>
  JSON.stringify({ format: 'failover-lab-progress/1', lessons: [], drills: {}, ...fields });

it('given a file that lists nothing as watched, as earlier releases wrote it, then it is read', () => {
  expect(readProgress(fileWith({}))).toEqual({ ok: true, progress: NO_PROGRESS });
});

it.each([
  ['{"format":"failover-lab-prog', 'incomplete'],
  ['null', 'does not contain the progress'],
  [fileWith({ format: 'failover-lab/1' }), 'does not contain the progress'],
  [fileWith({ format: 'failover-lab-progress/2' }), 'newer version'],
  [fileWith({ lessons: [1] }), '"lessons"'],
  [fileWith({ watched: 'story-a' }), '"watched"'],
  [fileWith({ drills: [] }), '"drills"'],
  [fileWith({ drills: { '<b>': 5 } }), '"drills"'],
  [fileWith({ drills: { one: 101 } }), '"drills.one" must be a whole number from 0 to 100'],
  [fileWith({ drills: { one: '90' } }), '"drills.one"'],
])('given the file %s, then it is refused: %s', (text, reason) => {
  expect(readProgress(text)).toEqual({ ok: false, reason: expect.stringContaining(reason) });
});
