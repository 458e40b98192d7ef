/** Scores an attempt by replaying it: in full for the verdict, and incrementally while the drill runs. */
import type {
  Attempt,
  LiveCheck,
  LiveScore,
  DrillVerdict,
} from '../../simulation/domain/exercise/attempt.ts';
import type { Drill, DrillMove } from '../../simulation/domain/exercise/drill.ts';
import type { DrillForecast } from '../../simulation/domain/exercise/drill-forecast.ts';
import { seenScenario } from '../../simulation/domain/exercise/seat.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { drillForecastOf } from './forecast.ts';
import { learnerInputOf, playMoves, playSolution, drillRunOf, type PlayedAttempt } from './play.ts';
import { criterionProgressOf } from './progress.ts';
import { openRun, type LearnerInput, type DrillRun } from './run.ts';
import { capped, scoreRowsOf, scoreOf, type ChargedCounts, type ScorePart } from './score.ts';
import type { CriterionStatus } from './criterion-status.ts';
import { chargedIn, drillVerdictOf } from './verdict.ts';

/** Replays an attempt to the end of the drill, so hidden faults and repairs still happen after the learner has finished. */
export const playAttempt = (drill: Drill, attempt: Attempt): PlayedAttempt => {
  const run = drillRunOf(drill, attempt.variant);
  run.catchUp(learnerInputOf(drill, attempt), drill.scenario.untilMs);
  return { attempt, run };
};

export const judge = (drill: Drill, attempt: Attempt, verdictFor = drillVerdictOf): DrillVerdict =>
  verdictFor(drill, playAttempt(drill, attempt));

export const attemptOf = (
  drill: Drill,
  variant: number,
  moves: readonly DrillMove[],
  answers: Attempt['answers'],
): Attempt => playMoves(drill, variant, moves, answers).attempt;

export const solutionAttemptOf = (drill: Drill, variant: number): Attempt =>
  playSolution(drill, variant).attempt;

const stateOf = ({ share, ceiling }: CriterionStatus): LiveCheck['state'] => {
  if (ceiling < 1) return ceiling === 0 ? 'broken' : 'reduced';
  return share === 1 ? 'met' : 'open';
};

const liveScoreOf = (drill: Drill, run: DrillRun, charged: ChargedCounts): LiveScore => {
  const statuses = drill.checks.map((check) => ({ check, criterionStatus: run.criterionStatus(check) }));
  const parts: ScorePart[] = [
    ...drill.questions.map(({ points }) => ({ kind: 'question' as const, of: points, share: 1 })),
    ...statuses.map(({ check, criterionStatus }) => ({
      kind: check.kind,
      of: check.points,
      share: criterionStatus.ceiling,
    })),
  ].map((part) => ({ ...part, text: '', reason: '' }));
  const isUnfinished = statuses.some(
    ({ check, criterionStatus }) => check.essential && criterionStatus.ceiling < 1,
  );
  return {
    score: scoreOf(capped(scoreRowsOf(parts, charged), { isUnfinished })),
    checks: statuses.map(({ check, criterionStatus }) => ({
      kind: check.kind,
      points: check.points,
      text: check.text,
      ...(check.essential && { essential: true }),
      state: stateOf(criterionStatus),
      progress: check.quiet ? '' : criterionProgressOf(run, check, criterionStatus, false),
    })),
  };
};

const LISTS = ['actions', 'repairs', 'evidence'] as const;

/** Whether `later` begins with all entries of `earlier`, and its first new entry is not before the time `from`. */
const continues = (earlier: readonly object[], later: readonly { at: SimMs }[], from: SimMs): boolean =>
  JSON.stringify(earlier) === JSON.stringify(later.slice(0, earlier.length)) &&
  (later[earlier.length]?.at ?? from) >= from;

/**
 * Returns a function that plays an attempt up to a time. It reuses the last run and plays only what is new, unless the
 * time went back or earlier input changed.
 */
const incrementalRunner = (drill: Drill, open: (variant: number) => DrillRun) => {
  let last: { variant: number; inputs: Required<LearnerInput>; run: DrillRun } | null = null;
  const runFor = (variant: number, next: Required<LearnerInput>, now: SimMs): DrillRun => {
    if (last?.variant !== variant) return open(variant);
    const { inputs, run } = last;
    const from = run.world.now;
    const canContinue = from <= now && LISTS.every((list) => continues(inputs[list], next[list], from));
    return canContinue ? run : open(variant);
  };
  return (attempt: Attempt, at: SimMs): DrillRun => {
    const now = Math.min(Math.max(at, drill.takeoverMs), drill.scenario.untilMs);
    const input = learnerInputOf(drill, attempt);
    const run = runFor(attempt.variant, input, now);
    run.catchUp(input, now);
    last = { variant: attempt.variant, inputs: input, run };
    return run;
  };
};

export type Judge = {
  run: (attempt: Attempt, now: SimMs) => DrillRun;
  live: (attempt: Attempt, now: SimMs) => LiveScore;
  outlook: (attempt: Attempt, now: SimMs) => DrillForecast;
};

export const createJudge = (drill: Drill): Judge => {
  const { seat, takeoverMs, checks } = drill;
  const real = incrementalRunner(drill, (variant) => drillRunOf(drill, variant));
  const seen = incrementalRunner(drill, () =>
    openRun({ scenario: seenScenario(drill, seat!), takeoverMs }, checks),
  );
  const view = (attempt: Attempt, now: SimMs) => {
    const run = real(attempt, now);
    // While the learner is cut off, the checks use the datacenter that the console shows, so that they reveal nothing
    // more.
    const shown = run.isCutOff ? seen(attempt, now) : run;
    return { run, shown, live: liveScoreOf(drill, shown, chargedIn(drill, { attempt, run })) };
  };
  return {
    run: real,
    live: (attempt, now) => view(attempt, now).live,
    outlook: (attempt, now) => {
      const { run, shown, live } = view(attempt, now);
      return drillForecastOf(drill, run, shown, live);
    },
  };
};
