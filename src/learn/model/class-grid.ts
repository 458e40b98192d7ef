/** A trainer's class overview: a row per learner, a column per lesson and drill, and the most common mistakes. */
import {
  learnerKey,
  learnerNamesOf,
  type HandedItem,
  type SavedHandIn,
  type LessonState,
  type ResultRow,
} from './result.ts';

export type ClassColumn = Pick<HandedItem, 'kind' | 'title'>;

export type Learner = {
  key: string;
  name: string;
  results: ResultRow[];
  handIns: SavedHandIn[];
};

export type ClassGrid = { columns: ClassColumn[]; learners: Learner[] };

export const columnKey = ({ kind, title }: ClassColumn): string => `${kind} ${title}`;

/** Builds the grid, with one row per learner. Columns follow the agenda, and the versions of a drill share one. */
export const gridOf = (results: readonly ResultRow[], handIns: readonly SavedHandIn[]): ClassGrid => {
  const drills = [...new Set(results.map(({ result }) => result.drill.title))].toSorted();
  const columns = [
    ...handIns.flatMap(({ items }) => items.map(({ kind, title }) => ({ kind, title }))),
    ...drills.map((title) => ({ kind: 'drill' as const, title })),
  ];
  const names = learnerNamesOf([...results.map(({ result }) => result), ...handIns]);
  const learners = Array.from(names, ([key, name]) => ({
    key,
    name,
    results: results.filter(({ result }) => learnerKey(result) === key),
    handIns: handIns.filter((handIn) => learnerKey(handIn) === key),
  }));
  return {
    columns: [...new Map(columns.map((column) => [columnKey(column), column])).values()],
    learners,
  };
};

export const lessonStateOf = ({ handIns }: Learner, title: string): LessonState | undefined => {
  const states = handIns.flatMap(({ items }) =>
    items.filter((one) => one.kind === 'lesson' && one.title === title),
  );
  return (['completed', 'watched'] as const).find((state) => states.some(({ done }) => done === state));
};

/** Only a verified attempt has a score that counts. */
export const verifiedScore = ({ check }: ResultRow): number | undefined =>
  check.outcome === 'verified' ? check.played?.score : undefined;

/** The score of an old result, which is shown, but always marked as not checked again. */
export const recordedScore = ({ check, result }: ResultRow): number | undefined =>
  check.outcome === 'recorded' ? result.score : undefined;

/** The replay that confirmed a result's score in this browser, now or in an earlier version. */
export const confirmedReplay = ({ check }: ResultRow): ResultRow['check']['played'] =>
  check.outcome === 'failed' ? null : check.played;

/**
 * The attempts of a learner at a drill: the verified ones, then those that an earlier version verified, then the other
 * old ones, each with the best first.
 */
export const resultsAt = ({ results }: Learner, title: string): ResultRow[] =>
  results
    .filter(({ result }) => result.drill.title === title)
    .toSorted(
      (a, b) =>
        (verifiedScore(b) ?? -1) - (verifiedScore(a) ?? -1) ||
        (confirmedReplay(b)?.score ?? -1) - (confirmedReplay(a)?.score ?? -1) ||
        (recordedScore(b) ?? -1) - (recordedScore(a) ?? -1),
    );

/** All counts are of learners, however many attempts each has handed in. */
export type DrillSummary = {
  title: string;
  tried: number;
  passed: number;
  commonest: { mistake: string; learners: number } | null;
};

/**
 * Summarizes the confirmed replays of a drill. Of equally common mistakes, the first wins, because a check lists causes
 * before their effects.
 */
export const summaryOf = (learners: readonly Learner[], title: string): DrillSummary => {
  const played = learners
    .map((learner) => resultsAt(learner, title).flatMap((row) => confirmedReplay(row) ?? []))
    .filter((attempts) => attempts.length > 0);
  const made = played.flatMap((attempts) => [...new Set(attempts.flatMap(({ mistakes }) => mistakes))]);
  const counts = Array.from(
    Map.groupBy(made, (mistake) => mistake),
    ([mistake, { length }]) => ({ mistake, learners: length }),
  );
  return {
    title,
    tried: played.length,
    passed: played.filter((attempts) => attempts.some(({ passed }) => passed)).length,
    commonest: counts.toSorted((a, b) => b.learners - a.learners).at(0) ?? null,
  };
};
