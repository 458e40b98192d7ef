import { expect, it } from 'vitest';
import { newDrillSession } from '../../model/drill-session.ts';
import type { DrillSession, LessonPosition } from '../../../simulation/domain/exercise/exercise.ts';
import { RIGHT_ANSWER } from '../../model/lesson.ts';
import { createJudge, solutionAttemptOf } from '../../drill/judge.ts';
import { bundledDrill } from '../../drill/testing/drills.ts';
import { shownDrill } from '../../worker/drill/shown.ts';
import { openItemOf } from './open-item.ts';

it.each<[Partial<LessonPosition>, boolean, string | undefined]>([
  [{}, true, undefined],
  [{ step: 5, answers: [RIGHT_ANSWER + 1] }, false, undefined],
  [{ step: 5, answers: [RIGHT_ANSWER] }, false, 'completed'],
  [{ step: 5, answers: [RIGHT_ANSWER], helped: [1] }, false, 'watched'],
  [{ step: 0, answers: [RIGHT_ANSWER] }, false, 'completed'],
])('given a lesson at %j, then its start is %s, and its mark is %s', (place, isAtStart, mark) => {
  const start = { step: 0, since: 0, guess: null, answers: [] };
  const open = openItemOf({ kind: 'lesson', id: 'why-quorum', place: { ...start, ...place } })!;
  expect([open.isAtStart, open.result?.mark]).toEqual([isAtStart, mark]);
});

it('given a solved drill, then it has a result unless it is a second try, or a trainer has opened it', () => {
  const drill = bundledDrill('empty-a-host');
  const { exercise } = newDrillSession(drill, 'empty-a-host', 0);
  const solved = { ...exercise, isStarted: true, attempt: solutionAttemptOf(drill, 0) };
  const openWith = (more: Partial<DrillSession>) =>
    openItemOf(shownDrill({ ...solved, ...more }, drill.scenario.untilMs, createJudge(drill)));
  expect(openWith({})).toMatchObject({ item: 'empty-a-host', isAtStart: false, result: { mark: 100 } });
  expect(openWith({ resumesAt: drill.takeoverMs })).not.toHaveProperty('result');
  expect(openWith({ learner: 'Ada' })).toBeNull();
});
