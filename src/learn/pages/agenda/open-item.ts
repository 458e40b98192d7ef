/** Describes the open lesson or drill to the agenda. */
import { COURSE } from '../../model/course.ts';
import type { OpenLesson, ShownDrill, ShownExercise } from '../../../simulation/domain/exercise/exercise.ts';
import { RIGHT_ANSWER } from '../../model/lesson.ts';
import { SCORING } from '../../model/result.ts';
import type { OpenItem } from './agenda-store.ts';

const ofLesson = ({ id, place: { step, answers, helped = [] } }: OpenLesson): OpenItem => ({
  item: id,
  turn: 0,
  isAtStart: step === 0 && answers.length === 0,
  result: answers.includes(RIGHT_ANSWER) ? { mark: helped.length > 0 ? 'watched' : 'completed' } : undefined,
});

const ofDrill = ({ id, identity, title, turn, phase, isRetry, debrief }: ShownDrill): OpenItem => {
  const open = { item: id ?? identity, turn, isAtStart: phase === 'briefing' && !isRetry };
  if (!debrief || isRetry) return open;
  const { score } = debrief.verdict;
  const attempt = {
    item: open.item,
    drill: { identity, title },
    score,
    scoring: SCORING,
    attempt: debrief.attempt,
  };
  return { ...open, result: { mark: score, attempt } };
};

/** Returns null for the practice, and for a result that a trainer has opened. */
export const openItemOf = (exercise: ShownExercise | null): OpenItem | null => {
  if (exercise?.kind === 'drill') return exercise.learner === undefined ? ofDrill(exercise) : null;
  return exercise && COURSE.some(({ id }) => id === exercise.id) ? ofLesson(exercise) : null;
};
