/** The result that a learner sends, and the trainer's check of it. */
import { same } from '../../lib/same.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import type { Attempt, DrillVerdict } from '../../simulation/domain/exercise/attempt.ts';
import type { DrillRole } from './drill-role.ts';
import { RESULT_FORMAT, type HAND_IN_FORMAT } from '../../simulation/domain/exercise/formats.ts';

/**
 * The number of today's scoring rules. Raise it if a change gives an attempt another score: results with a lower number
 * then keep their recorded score instead of failing their check.
 */
export const SCORING = 3;

export const LONGEST_NAME = 100;
/** The maximum number of items in an agenda, and so of columns that one file can add to the grid. */
export const MAX_ITEMS = 200;

export type DrillResult = {
  format: typeof RESULT_FORMAT;
  /** WORLD_VERSION of the app that wrote it. */
  version: number;
  learner: string;
  /** Tells learners of the same name apart. Earlier files lack it. */
  learnerId?: string | undefined;
  savedAt: string;
  /** A night on call includes its datacenter file, from which the same night is generated again. */
  drill: { identity: string; title: string; datacenter?: object };
  /** Only in the grid, which shows the real drill: the neutral copy on which the attempt was made. */
  playedOn?: DrillResult['drill'];
  score: number;
  /** `SCORING` of the app that gave the score, which may be older than the one that wrote the file. */
  scoring?: number;
  /** How often the learner had begun the drill in that browser, this attempt included. Earlier files lack it. */
  attempts?: number;
  attempt: Attempt;
};

export type ScoredAttempt = Pick<DrillResult, 'drill' | 'score' | 'scoring' | 'attempts' | 'attempt'>;

export const LESSON_STATES = { completed: 'Completed', watched: 'Watched' };
export type LessonState = keyof typeof LESSON_STATES;

/** Only a lesson has `done`, which no replay can verify. Earlier files lack the `identity` and `role` of a drill. */
export type HandedItem = {
  kind: 'lesson' | 'drill';
  title: string;
  done?: LessonState;
  /** Of a drill that does not come with the app. */
  identity?: string;
  role?: DrillRole;
};

/** The file that a learner hands in for a whole agenda. `items` includes those not yet begun. */
export type HandIn = Pick<DrillResult, 'version' | 'learner' | 'learnerId' | 'savedAt'> & {
  format: typeof HAND_IN_FORMAT;
  /** The title of the agenda, and the name of its setup, if it has them. */
  agenda?: string;
  datacenter?: string;
  items: HandedItem[];
  results: readonly ScoredAttempt[];
};

/** The part of a hand-in that the trainer's browser stores besides its results. */
export type SavedHandIn = Pick<HandIn, 'learner' | 'learnerId' | 'items' | 'agenda' | 'datacenter'> &
  Partial<Pick<HandIn, 'savedAt'>> & {
    id: number;
    /** The identities of the drills of which the file had attempts. Earlier versions did not store them. */
    attempted?: string[];
  };

/** Returns each attempt of a hand-in as a single result, so that both formats are checked and stored alike. */
export const resultsIn = ({
  version,
  learner,
  learnerId,
  savedAt,
  results,
}: Omit<HandIn, 'format' | 'items'>): DrillResult[] =>
  results.map((one) => ({
    ...one,
    format: RESULT_FORMAT,
    version,
    learner,
    ...(learnerId && { learnerId }),
    savedAt,
  }));

/** The learner's steps, in words. Checks stored by earlier versions lack this. */
export type LearnerActivity = {
  /** `time` is the time of day in the drill. Answers and hints have none. */
  steps: { time: string; text: string }[];
  /** The hidden faults that were still in effect at the end. */
  remaining: string[];
};

/**
 * `verified`: replaying the attempt gives its score. `waiting`: this browser does not have its drill. `recorded`: an old
 * result, which is shown with the score in its file.
 */
export type ResultCheck = {
  outcome: 'verified' | 'failed' | 'waiting' | 'recorded';
  /** `SCORING` of the app that made the check. */
  scoring?: number;
  /** Set for an old result whose drill this browser has, so that its attempt can be opened by today's rules. */
  hasDrill?: true;
  /** Why it is not verified, and what to do. */
  reason: string;
  /**
   * The outcome of the replay; null without one. An old result has it only if an earlier version verified it in this
   * browser. `timeMs` is simulated time from the takeover to Finish.
   */
  played: {
    score: number;
    passed: boolean;
    timeMs: SimMs;
    mistakes: string[];
    done?: LearnerActivity;
    /** The name of the drill's datacenter, and the role of the drill, as the trainer's own file has them. */
    datacenter?: string;
    role?: DrillRole;
    /** The real title, if the attempt was at a copy with neutral names. */
    title?: string;
    services?: DrillVerdict['services'];
    /** The time of day at which a disaster struck, on which the lost work depends. */
    failureTime?: string;
  } | null;
  /**
   * A fingerprint, equal for attempts with the same actions at the same milliseconds; null where that can be
   * coincidence.
   */
  trace: string | null;
};

export type CheckedResult = { fileName: string; result: DrillResult; check: ResultCheck };

/** A result that the trainer has collected. `name` is the learner's in the grid, and `sameAs` has the others with the same trace. */
export type ResultRow = CheckedResult & { id: number; name: string; sameAs: string[] };

/** The outcome of importing files. `added` is a count, and the lists have names. */
export type ResultIntake = {
  added: number;
  drills: string[];
  duplicates: string[];
  refused: { name: string; reason: string }[];
};

type Signed = Pick<DrillResult, 'learner' | 'learnerId'>;

/** Normalizes a name, which a learner may type differently the second time. */
export const plainName = (name: string): string => name.toLowerCase().replaceAll(/\s+/g, ' ');

/** An id alone would not do, because all learners of a browser may have the same. */
export const learnerKey = ({ learner, learnerId = '' }: Signed): string =>
  `${learnerId}:${plainName(learner)}`;

/** The part of the id that the learner and the trainer see. */
export const learnerCode = ({ learnerId }: Pick<Signed, 'learnerId'>): string =>
  learnerId?.slice(0, 4) ?? 'no code';

/** Returns the name of each learner by key. Namesakes get their code beside it. */
export const learnerNamesOf = (files: readonly Signed[]): Map<string, string> => {
  const learners = Array.from(Map.groupBy(files, learnerKey).values(), ([first]) => first);
  const byName = Map.groupBy(learners, ({ learner }) => plainName(learner));
  const nameOf = (one: Signed) =>
    byName.get(plainName(one.learner))!.length > 1 ? `${one.learner} (${learnerCode(one)})` : one.learner;
  return new Map(learners.map((one) => [learnerKey(one), nameOf(one)]));
};

/** Returns a key that is equal for two files of one attempt, whenever they were saved. */
export const resultKey = (result: DrillResult): string =>
  JSON.stringify([learnerKey(result), result.drill.identity, result.score, result.attempt]);

type StoredResult = CheckedResult & { id: number };

/**
 * Fails an old result that no replay has confirmed, if its attempt was already added with another score by the same
 * rules. Nothing else shows that such a score was edited.
 */
const withEditsFailed = (results: readonly StoredResult[]): StoredResult[] => {
  const keyOf = ({ result }: StoredResult) =>
    [learnerKey(result), result.drill.identity, result.scoring].join();
  const sound = results.filter(({ check }) => check.outcome !== 'failed').sort((a, b) => a.id - b.id);
  const alike = Map.groupBy(sound, keyOf);
  return results.map((one) => {
    if (one.check.outcome !== 'recorded' || one.check.played) return one;
    const { score } = alike
      .get(keyOf(one))!
      .find(({ result }) => same(result.attempt, one.result.attempt))!.result;
    const reason = `The file says ${one.result.score} points, but the same attempt was added before with ${score}.`;
    return score === one.result.score ? one : { ...one, check: { ...one.check, outcome: 'failed', reason } };
  });
};

export const resultRowsOf = (stored: readonly StoredResult[], handIns: readonly Signed[]): ResultRow[] => {
  const results = withEditsFailed(stored);
  const names = learnerNamesOf([...results.map(({ result }) => result), ...handIns]);
  const alike = Map.groupBy(results, ({ check }) => check.trace);
  return results.map((one) => {
    const own = learnerKey(one.result);
    const others = one.check.trace === null ? [] : alike.get(one.check.trace)!;
    const keys = new Set(others.map(({ result }) => learnerKey(result)));
    keys.delete(own);
    return { ...one, name: names.get(own)!, sameAs: Array.from(keys, (key) => names.get(key)!) };
  });
};
