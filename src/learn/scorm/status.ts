/** How a learning platform has launched the package, and the grade that a learner's marks earn. */
import { markIn, type Grade, type Marks } from '../model/agenda.ts';
import { FULL_SCORE, PASSING_SCORE } from '../../simulation/domain/exercise/drill.ts';
import { ELEMENTS, readValue, type Values } from './delivery.ts';
import type { Platform } from './platform.ts';
import { readSuspendData, type SuspendData } from './suspend-data.ts';

export type PackageItem = { id: string; isLesson: boolean };

export type Launch = {
  /** False for a review, a preview, and a session without credit. */
  isGraded: boolean;
  /** The platform has no earlier session of this attempt. */
  isNew: boolean;
  grade: Grade;
  kept: SuspendData;
};

export const launchOf = (platform: Platform): Launch => {
  const read = (element: string) => readValue(platform, element);
  const [status, score] = [read(ELEMENTS.status) || 'not attempted', read(ELEMENTS.score)];
  const hasBegun = !['not attempted', 'browsed'].includes(status);
  // After a reload of the frame alone, Moodle still says ab-initio, but has the status of the session before.
  const text = read('cmi.core.entry') === 'ab-initio' && !hasBegun ? '' : read(ELEMENTS.suspendData);
  return {
    isGraded:
      !['review', 'browse'].includes(read('cmi.core.lesson_mode')) && read('cmi.core.credit') !== 'no-credit',
    isNew: !hasBegun && text === '',
    grade: { status, score: score === '' ? null : Number(score) },
    kept: readSuspendData(text),
  };
};

/** Moodle turns a session that ends as "not attempted" into "completed", even a preview. */
export const openingStatus = ({ isGraded, grade: { status } }: Launch): string => {
  if (isGraded) return ['not attempted', 'browsed'].includes(status) ? 'incomplete' : status;
  return status === 'not attempted' ? 'browsed' : status;
};

export const doneCountOf = (marks: Marks | undefined, items: readonly PackageItem[]): number =>
  items
    .map(({ id }) => markIn(marks, id))
    .filter((mark) => mark === 'completed' || Number(mark) >= PASSING_SCORE).length;

/**
 * The score is the average of the best scores, in which a drill without an attempt counts 0. The status is never "failed",
 * because a learner may always try again, and Moodle would open a failed attempt for review only.
 */
export const gradeOf = (marks: Marks | undefined, items: readonly PackageItem[]): Grade => {
  const drills = items.filter(({ isLesson }) => !isLesson);
  const scores = drills.map(({ id }) => markIn(marks, id)).filter((mark) => typeof mark === 'number');
  const pass = drills.length === 0 ? 'completed' : 'passed';
  return {
    status: doneCountOf(marks, items) === items.length ? pass : 'incomplete',
    score: scores.length === 0 ? null : Math.round(scores.reduce((sum, one) => sum + one) / drills.length),
  };
};

const PASSES = ['completed', 'passed'];

export const isPass = ({ status }: Grade): boolean => PASSES.includes(status);

/** Returns the grade that follows `before`. Only a better pass replaces a pass, whatever has become of the package. */
export const nextGrade = (before: Grade, earned: Grade): Grade => {
  if (!isPass(before)) return { ...earned, score: earned.score ?? before.score };
  const gain = PASSES.indexOf(earned.status) - PASSES.indexOf(before.status);
  return gain > 0 || (gain === 0 && (earned.score ?? -1) > (before.score ?? -1)) ? earned : before;
};

export const valuesOf = ({ status, score }: Grade): Values => ({
  [ELEMENTS.status]: status,
  ...(score !== null && {
    'cmi.core.score.min': '0',
    'cmi.core.score.max': String(FULL_SCORE),
    [ELEMENTS.score]: String(score),
  }),
});
