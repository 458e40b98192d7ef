/** Plays a drill, with a learner's attempt or with moves that an author wrote. */
import { ACTION_NAMES } from '../../simulation/domain/actions.ts';
import { newAttempt, type Attempt } from '../../simulation/domain/exercise/attempt.ts';
import {
  isForbidden,
  attemptScenarioOf,
  type Drill,
  type DrillMove,
} from '../../simulation/domain/exercise/drill.ts';
import type { Inquiry } from '../../simulation/domain/exercise/evidence.ts';
import { repairIn } from '../../simulation/domain/exercise/repairs.ts';
import { seenScenario } from '../../simulation/domain/exercise/seat.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { seatSidesOf } from './evidence.ts';
import { restartRuleOf } from './restarts.ts';
import { openRun, type LearnerInput, type DrillRun, type DrillRunSetup } from './run.ts';

export const runSetupOf = (drill: Drill, variant: number): DrillRunSetup => {
  const { takeoverMs, seat, variants } = drill;
  return {
    scenario: attemptScenarioOf(drill, variant),
    takeoverMs,
    servicesAt: drill.disaster?.at,
    restarts: restartRuleOf(drill, variant),
    repairOf: (request) => repairIn(drill, request)!,
    from: seat && {
      sides: seatSidesOf(drill.scenario, seat),
      seen: seenScenario(drill, seat),
      news: variants[variant].news,
    },
  };
};

export const drillRunOf = (drill: Drill, variant: number): DrillRun =>
  openRun(runSetupOf(drill, variant), [...drill.checks, ...drill.mistakes]);

/**
 * Whether the drill offers this request for evidence. A call needs a drill with a `seat`, where the learner is cut off
 * from another side. Other requests need an object.
 */
export const isOffered = ({ seat }: Drill, { evidence, of }: Omit<Inquiry, 'at'>): boolean =>
  evidence === 'call' ? seat !== undefined && of === undefined : of !== undefined;

const byTime = (a: { at: SimMs }, b: { at: SimMs }): number => a.at - b.at;

const ACTIONS: ReadonlySet<string> = new Set(ACTION_NAMES.filter((name) => !isForbidden(name)));

/**
 * Returns an attempt's input in time order, without anything that the console would not allow in a drill. An attempt
 * can come from a file that was edited.
 */
export const learnerInputOf = (
  drill: Drill,
  { actions, repairs, evidence = [], finishedAt }: Attempt,
): Required<LearnerInput> => {
  const isInTime = ({ at }: { at: SimMs }) => at >= drill.takeoverMs && at <= (finishedAt ?? Infinity);
  return {
    actions: actions.filter((action) => isInTime(action) && ACTIONS.has(action.name)).toSorted(byTime),
    repairs: repairs.filter((one) => isInTime(one) && repairIn(drill, one.repair)).toSorted(byTime),
    evidence: evidence.filter((one) => isInTime(one) && isOffered(drill, one)).toSorted(byTime),
  };
};

/** An attempt, and its run to the end of the drill. */
export type PlayedAttempt = { attempt: Attempt; run: DrillRun };

export const playMoves = (
  drill: Drill,
  variant: number,
  moves: readonly DrillMove[],
  answers: Attempt['answers'],
): PlayedAttempt => {
  const sorted = moves.toSorted(byTime);
  const repairs = sorted.filter((move) => 'repair' in move);
  const evidence = sorted.filter((move) => 'evidence' in move);
  const run = drillRunOf(drill, variant);
  run.catchUp({ actions: sorted.filter((move) => 'do' in move), repairs, evidence }, drill.scenario.untilMs);
  const finishedAt = sorted.at(-1)?.at ?? drill.takeoverMs;
  return {
    run,
    attempt: {
      ...newAttempt(variant),
      actions: [...run.taken],
      repairs,
      ...(evidence.length > 0 && { evidence }),
      answers,
      finishedAt,
    },
  };
};

const solutions = new WeakMap<object, PlayedAttempt>();

/**
 * Plays a variant's solution, or the alternative given as `way`. The result is cached, because every verdict compares
 * with it.
 */
export const playSolution = (
  drill: Drill,
  variant: number,
  way: { solution: DrillMove[] } = drill.variants[variant],
): PlayedAttempt => {
  if (!solutions.has(way))
    solutions.set(way, playMoves(drill, variant, way.solution, drill.variants[variant].answers));
  return solutions.get(way)!;
};
