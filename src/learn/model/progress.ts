/** A learner's progress, as stored in the browser and saved to a file. */
import type { Agenda } from './agenda.ts';
import { FULL_SCORE } from '../../simulation/domain/exercise/drill.ts';
import type { LessonState } from './result.ts';
import { PROGRESS_FORMAT } from '../../simulation/domain/exercise/formats.ts';

/** `resumed` has the scores that a learning platform had kept. */
type EarlierAgenda = Pick<Agenda, 'title' | 'items' | 'attempts'> & {
  resumed?: Readonly<Record<string, number>>;
};

/** Unknown ids are kept, because a newer version may have written them. */
export type LearnerProgress = {
  /** The ids of the lessons whose steps the learner did. */
  lessons: readonly string[];
  /** The best score, by the id of the drill. */
  drills: Readonly<Record<string, number>>;
  /** The keys of the stories, questions and lessons that were watched. Files may lack this field. */
  watched: readonly string[];
  /** Where earlier versions stored the agenda. It stays until it has been moved to IndexedDB. */
  agenda?: EarlierAgenda | undefined;
};

export const NO_PROGRESS: LearnerProgress = { lessons: [], drills: {}, watched: [] };

export const isBlank = ({ lessons, drills, watched }: LearnerProgress): boolean =>
  lessons.length + watched.length + Object.keys(drills).length === 0;

export const bestScore = ({ drills }: LearnerProgress, id: string): number | null =>
  Object.hasOwn(drills, id) ? drills[id] : null;

export const lessonState = ({ lessons, watched }: LearnerProgress, id: string): LessonState | undefined => {
  if (lessons.includes(id)) return 'completed';
  return watched.includes(id) ? 'watched' : undefined;
};

export const withLesson = (progress: LearnerProgress, id: string): LearnerProgress => ({
  ...progress,
  lessons: [...new Set([...progress.lessons, id])],
});

export const withWatched = (progress: LearnerProgress, key: string): LearnerProgress => ({
  ...progress,
  watched: [...new Set([...progress.watched, key])],
});

export const withScore = (progress: LearnerProgress, id: string, score: number): LearnerProgress => ({
  ...progress,
  drills: { ...progress.drills, [id]: Math.max(score, bestScore(progress, id) ?? 0) },
});

export const progressText = ({ lessons, drills, watched, agenda }: LearnerProgress): string =>
  `${JSON.stringify({ format: PROGRESS_FORMAT, lessons, drills, watched, agenda }, null, 2)}\n`;

export type ReadProgress = { ok: true; progress: LearnerProgress } | { ok: false; reason: string };

const refused = (reason: string): ReadProgress => ({ ok: false, reason });

export const ITEM_ID = /^[\w-]{1,80}$/;

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isId = (value: unknown): value is string => typeof value === 'string' && ITEM_ID.test(value);
const isScore = (value: unknown): value is number =>
  Number.isInteger(value) && Number(value) >= 0 && Number(value) <= FULL_SCORE;

/** The attempts themselves are checked by the trainer's browser. */
const isAgenda = (value: unknown): value is EarlierAgenda =>
  isObject(value) &&
  typeof value.title === 'string' &&
  Array.isArray(value.items) &&
  value.items.every(isId) &&
  Array.isArray(value.attempts) &&
  value.attempts.every((one) => isObject(one) && isScore(one.score)) &&
  Object.values(value.resumed ?? {}).every(isScore);

const progressIn = (file: unknown): ReadProgress => {
  const {
    format,
    lessons,
    drills,
    watched = [],
    agenda,
  } = isObject(file) ? file : ({} as Record<string, unknown>);
  if (typeof format !== 'string' || !format.startsWith('failover-lab-progress/'))
    return refused('The file does not contain the progress of a learner.');
  if (format !== PROGRESS_FORMAT) return refused('The file was saved by a newer version of Failover Lab.');
  if (!Array.isArray(lessons) || !lessons.every(isId))
    return refused('The file is damaged: "lessons" must be a list of lessons.');
  if (!Array.isArray(watched) || !watched.every(isId))
    return refused('The file is damaged: "watched" must be a list of stories and questions.');
  if (!isObject(drills) || !Object.keys(drills).every(isId))
    return refused('The file is damaged: "drills" must name drills with their scores.');
  const wrong = Object.keys(drills).find((id) => !isScore(drills[id]));
  if (wrong !== undefined)
    return refused(`The file is damaged: "drills.${wrong}" must be a whole number from 0 to ${FULL_SCORE}.`);
  return {
    ok: true,
    progress: {
      lessons: [...new Set(lessons)],
      drills: drills as LearnerProgress['drills'],
      watched,
      ...(isAgenda(agenda) && { agenda }),
    },
  };
};

export const readProgress = (text: string): ReadProgress => {
  try {
    return progressIn(JSON.parse(text));
  } catch {
    return refused('The file is incomplete, or it is not a JSON file.');
  }
};
