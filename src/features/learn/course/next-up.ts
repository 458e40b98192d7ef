/** The course as a list of things to do, and where a learner continues in it. */
import { COURSE, type LessonId } from '../../../domain/learn/course.ts';
import { PASSING_SCORE } from '../../../domain/learn/drill.ts';
import { DRILLS } from '../../../domain/learn/drills.ts';
import { bestScore, type Progress } from '../../../domain/learn/progress.ts';

export type Item =
  | { kind: 'lesson'; id: LessonId; title: string }
  | { kind: 'drill'; id: string; title: string };

export const drillsOf = (number: number) => DRILLS.filter(({ lesson }) => lesson === number);

export const hasPassed = (progress: Progress, drill: string): boolean =>
  (bestScore(progress, drill) ?? 0) >= PASSING_SCORE;

/** The first open lesson after the last one that was completed, then any open lesson, then a drill that is not passed. */
export const nextUp = (progress: Progress): Item | null => {
  const isDone = ({ id }: { id: string }) => progress.lessons.includes(id);
  const lesson = COURSE[COURSE.findLastIndex(isDone) + 1] ?? COURSE.find((one) => !isDone(one));
  if (lesson) return { kind: 'lesson', ...lesson };
  const drill = COURSE.flatMap((_, index) => drillsOf(index + 1)).find(({ id }) => !hasPassed(progress, id));
  return drill ? { kind: 'drill', id: drill.id, title: drill.title } : null;
};

/** The item that an address names: a lesson by its number or id, or a drill by its id. */
export const itemNamed = (name: string): Item | null => {
  const lesson = COURSE.find(({ id }, index) => id === name || String(index + 1) === name);
  if (lesson) return { kind: 'lesson', ...lesson };
  const drill = DRILLS.find(({ id }) => id === name);
  return drill ? { kind: 'drill', id: drill.id, title: drill.title } : null;
};
