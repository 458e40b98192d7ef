/** Replays the beginning of an attempt, and continues it in other ways: with no step at all, or with a solution. */
import type { Drill } from '../../simulation/domain/exercise/drill.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { attemptLossesIn, type Loss } from './losses.ts';
import { playSolution, drillRunOf, type PlayedAttempt } from './play.ts';
import type { DrillRun } from './run.ts';
import type { ComparedStep } from './steps-taken.ts';
import { comparedStepsOf } from './verdict.ts';

/** A point in an attempt: the time, and the number of steps taken by then. */
export type Cut = { at: SimMs; taken: number };

/** `moves` are the steps that continue the attempt. */
export type Rescue = { moves: ComparedStep[]; run: DrillRun; losses: Loss[] };

const hadEffect = ({ outcome }: ComparedStep): boolean => outcome !== 'refused' && outcome !== 'failed';

/** Whether the learner's step does what a step of a solution does. The details of evidence are its answer. */
export const does = (step: ComparedStep, wanted: ComparedStep): boolean =>
  hadEffect(step) &&
  step.text === wanted.text &&
  (step.kind === 'evidence' || step.details === wanted.details);

/**
 * Returns the steps of a solution that are still to do, in three timings: as far behind the solution as the learner is,
 * delayed only until now, and with the overdue ones taken at once.
 */
const restOf = (solution: readonly ComparedStep[], taken: readonly ComparedStep[], now: SimMs) => {
  const rest = [...solution];
  let behind = 0;
  for (const step of taken) {
    const index = rest.findIndex((wanted) => does(step, wanted));
    if (index >= 0) behind = step.at - rest.splice(index, 1)[0].at;
  }
  const overdue = Math.max(0, now - (rest.at(0)?.at ?? now));
  return [Math.max(behind, overdue), overdue, 0].map((delay) =>
    rest.map((step) => ({ ...step, at: Math.max(step.at + delay, now) })),
  );
};

const replayOf = (drill: Drill, { attempt }: PlayedAttempt, steps: readonly ComparedStep[]) => {
  const inputs = steps.map(({ input, at }) => ({ ...input, at }));
  const repairs = inputs.filter((input) => 'repair' in input);
  const evidence = inputs.filter((input) => 'evidence' in input);
  const actions = inputs.filter((input) => 'do' in input || 'args' in input);
  const run = drillRunOf(drill, attempt.variant);
  run.catchUp({ actions, repairs, evidence }, drill.scenario.untilMs);
  return {
    run,
    losses: attemptLossesIn(drill, { run, attempt: { ...attempt, repairs, evidence, finishedAt: null } }),
  };
};

/** `steps` are those of the attempt. No replay is made twice. */
export const rescuerOf = (drill: Drill, played: PlayedAttempt, steps: readonly ComparedStep[]) => {
  const { variant } = played.attempt;
  const solutions = [drill.variants[variant], ...(drill.variants[variant].alternatives ?? [])].map((way) =>
    comparedStepsOf(drill, playSolution(drill, variant, way)).filter(({ outcome }) => outcome !== 'refused'),
  );
  const replays = new Map<string, Rescue>();
  const replay = (taken: number, planned: readonly ComparedStep[]): Rescue => {
    const moves = planned.filter(({ at }) => at < drill.scenario.untilMs);
    const key = JSON.stringify([taken, moves]);
    if (!replays.has(key))
      replays.set(key, { moves, ...replayOf(drill, played, [...steps.slice(0, taken), ...moves]) });
    return replays.get(key)!;
  };
  /** Returns the first continuation from the cut whose losses are acceptable, if any. */
  const rescue = ({ at, taken }: Cut, isGood: (losses: Loss[]) => boolean): Rescue | undefined => {
    const ways = [[], ...solutions.flatMap((solution) => restOf(solution, steps.slice(0, taken), at))];
    const way = ways.find((moves) => isGood(replay(taken, moves).losses));
    return way && replay(taken, way);
  };
  /** Returns the learner's last step that is like `wanted`, but has values that no solution has. */
  const withOtherValues = (wanted: ComparedStep) =>
    steps.findLast(
      (step) =>
        hadEffect(step) && step.text === wanted.text && !solutions.flat().some((one) => does(step, one)),
    );
  return { replay, rescue, withOtherValues };
};

export type Rescuer = ReturnType<typeof rescuerOf>;
