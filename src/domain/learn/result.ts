/** The result that a learner sends, and what the trainer's check makes of it. */
import type { SimMs } from '../units.ts';
import type { Attempt } from './attempt.ts';

export const RESULT_FORMAT = 'failover-lab-result/1';

export const LONGEST_NAME = 100;

export type Result = {
  format: typeof RESULT_FORMAT;
  /** WORLD_VERSION of the app that wrote it. */
  version: number;
  learner: string;
  savedAt: string;
  /** A night on call brings its datacenter file, from which the same night is drawn again. */
  drill: { identity: string; title: string; datacenter?: object };
  score: number;
  /** How often the learner had begun the drill in that browser, this attempt included. Earlier files lack it. */
  attempts?: number;
  attempt: Attempt;
};

/** What the learner did, in words. A check that an earlier version stored lacks it. */
export type Done = {
  /** `time` is the time of day in the drill. Answers and hints have none. */
  steps: { time: string; text: string }[];
  /** The hidden faults that were still in effect at the end. */
  remaining: string[];
};

/** `verified`: playing the attempt again gives its score. `waiting`: this browser does not have its drill. */
export type ResultCheck = {
  outcome: 'verified' | 'failed' | 'waiting';
  /** Why it is not verified, and what to do. */
  reason: string;
  /** From playing it again; null if it was not played. `timeMs` is simulated time from the takeover to Finish. */
  played: { score: number; passed: boolean; timeMs: SimMs; mistakes: string[]; done?: Done } | null;
  /** The same for attempts with the same actions at the same milliseconds; null where that can be chance. */
  trace: string | null;
};

export type CheckedResult = { fileName: string; result: Result; check: ResultCheck };

/** A line of the trainer's table. `sameAs` has the other learners with the same trace. */
export type ResultRow = CheckedResult & { id: number; sameAs: string[] };

/** What became of files that were added. Each list has their names. */
export type Intake = {
  added: number;
  drills: string[];
  duplicates: string[];
  refused: { name: string; reason: string }[];
};

/** The same for two files of one attempt, whenever they were saved. */
export const resultKey = ({ learner, drill, score, attempt }: Result): string =>
  JSON.stringify([learner.toLowerCase(), drill.identity, score, attempt]);

export const rowsOf = (results: readonly (CheckedResult & { id: number })[]): ResultRow[] => {
  const alike = Map.groupBy(results, ({ check }) => check.trace);
  return results.map((one) => {
    const others = one.check.trace === null ? [] : alike.get(one.check.trace)!;
    const names = new Set(others.map(({ result }) => result.learner));
    names.delete(one.result.learner);
    return { ...one, sameAs: [...names] };
  });
};
