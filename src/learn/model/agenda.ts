/** The lessons and drills that a trainer has set for a class, and what one learner has earned in them. */
import type { DrillResult, LessonState, ScoredAttempt } from './result.ts';

/** `item` is the id of a bundled drill, or the identity (file hash) of any other. */
export type SavedAttempt = ScoredAttempt & { item: string };

/** The best score of a drill, or the state of a lesson. */
export type Mark = number | LessonState;
export type Marks = Readonly<Record<string, Mark>>;

/** The agenda of one learner. It keeps the work on earlier agendas, which may not have been handed in yet. */
export type Agenda = Partial<Pick<DrillResult, 'learner' | 'learnerId'>> & {
  title: string;
  items: readonly string[];
  /** The setup that came with the agenda. */
  datacenter?: { name: string; isPrivate: boolean } | undefined;
  attempts: readonly SavedAttempt[];
  /** By item. A mark from a learning platform may have its attempt in another browser. */
  marks?: Marks;
};

/** The result of a whole agenda, as a learning platform has it. */
export type Grade = { status: string; score: number | null };

/** An agenda in the browser's storage. On a learning platform, each attempt of the platform has its own. */
export type SavedAgenda = Agenda & {
  id: string;
  begunAt: string;
  /** How often the learner has begun each item. */
  starts: Readonly<Record<string, number>>;
  /** The turn in which the learner last began each drill, which shows whose an unfinished attempt is. */
  turns?: Readonly<Record<string, number>>;
  /** It stands for a package with one drill, which Learn does not show as an agenda. */
  isSingleDrill?: boolean;
  /** A pass that the learning platform has not confirmed yet. */
  unsentPass?: Grade | null;
};

export const attemptsAt = ({ attempts }: Pick<Agenda, 'attempts'>, item: string): SavedAttempt[] =>
  attempts.filter((one) => one.item === item);

export const markIn = <T extends Mark>(marks: Readonly<Record<string, T>> | undefined, item: string) =>
  marks && Object.hasOwn(marks, item) ? marks[item] : undefined;

export const bestScoreIn = ({ marks }: Agenda, item: string): number | null => {
  const mark = markIn(marks, item);
  return typeof mark === 'number' ? mark : null;
};

export const lessonStateIn = ({ marks }: Agenda, item: string): LessonState | undefined => {
  const mark = markIn(marks, item);
  return typeof mark === 'string' ? mark : undefined;
};

const rankOf = (mark: Mark): number => (typeof mark === 'number' ? mark : Number(mark === 'completed'));

/** Returns the best mark of each item. */
export const bestMarks = <T extends Mark>(...all: (Readonly<Record<string, T>> | undefined)[]) =>
  Object.fromEntries(
    all.flatMap((marks) => Object.entries(marks ?? {})).toSorted(([, a], [, b]) => rankOf(a) - rankOf(b)),
  );

const attemptKey = ({ attempts, attempt }: SavedAttempt): string => JSON.stringify([attempts, attempt]);

/**
 * Keeps two attempts at a drill: the first shows a trainer the mistakes, and the best shows what was learned. Only
 * scores by the same rules are compared, so that a learner can add an attempt that can be verified to an old one.
 */
const withAttempt = (attempts: readonly SavedAttempt[], next: SavedAttempt) => {
  const all = attemptsAt({ attempts }, next.item);
  // A debrief that stays open over an update is scored again, but its attempt keeps the recorded score.
  if (all.some((one) => one.scoring !== next.scoring && attemptKey(one) === attemptKey(next)))
    return attempts;
  const earlier = all.filter(({ scoring }) => scoring === next.scoring);
  if (earlier.some(({ score }) => score >= next.score)) return attempts;
  return [...attempts.filter((one) => one !== earlier[1]), next];
};

/** Joins two copies of an agenda, such as those of two windows, without losing a result of either. */
export const mergedAgenda = (older: SavedAgenda | undefined, newer: SavedAgenda): SavedAgenda => ({
  ...older,
  ...newer,
  begunAt: (older ?? newer).begunAt,
  marks: bestMarks(older?.marks, newer.marks),
  starts: bestMarks(older?.starts, newer.starts),
  attempts: newer.attempts.reduce(withAttempt, older?.attempts ?? []),
});
