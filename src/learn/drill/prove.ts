/**
 * Verifies what a drill claims about itself by playing its solutions and example mistakes, and reports the false
 * claims.
 */
import type { DrillVerdict } from '../../simulation/domain/exercise/attempt.ts';
import {
  FULL_SCORE,
  PASSING_SCORE,
  repairAction,
  attemptScenarioOf,
  type Drill,
  type MistakeExample,
} from '../../simulation/domain/exercise/drill.ts';
import { repairIn } from '../../simulation/domain/exercise/repairs.ts';
import type { ScenarioProblem } from '../../simulation/scenario/problems.ts';
import { runCase } from '../../simulation/replay/conditions/run-case.ts';
import { playMoves } from './play.ts';
import { tryOut, type TryOutResult } from './try-out.ts';
import { drillVerdictOf } from './verdict.ts';

export type Proof = {
  trials: TryOutResult[];
  /** The verdicts of the mistakes that have an example. */
  examples: { title: string; verdict: DrillVerdict }[];
  untrue: ScenarioProblem[];
};

/**
 * Returns the claims in `expect` that do not hold. The moves are appended to the hidden actions, and the whole is run
 * as a datacenter file.
 */
const untrueClaims = (
  drill: Drill,
  { variant, moves, expect }: Omit<MistakeExample, 'answers'>,
  field: string,
): ScenarioProblem[] => {
  if (expect.length === 0) return [];
  const scenario = attemptScenarioOf(drill, variant);
  const actions = moves.flatMap((move) => {
    if ('evidence' in move) return [];
    return 'do' in move ? move : repairAction(repairIn(drill, move.repair)!, move.at);
  });
  return runCase({ ...scenario, orders: [...scenario.orders, ...actions], expect }).wrong.map((line) => ({
    field,
    reason: `${line}.`,
    next: 'Correct the claim, and the text that makes it.',
  }));
};

const firstLoss = ({ rows, mistakes, missed }: DrillVerdict): string => {
  const danger = mistakes.find(({ dangerous }) => dangerous);
  const { text, reason } = missed?.[0] ?? rows.find(({ points, of }) => points < of)!;
  return danger ? `It counts as the dangerous mistake "${danger.title}".` : `"${text}": ${reason}`;
};

const failingAlternatives = ({ variant, alternatives }: TryOutResult): ScenarioProblem[] =>
  alternatives.flatMap((verdict, index) =>
    verdict.passed
      ? []
      : {
          field: `variants[${variant}].alternatives[${index}]`,
          reason: `The alternative scores ${verdict.score}. ${firstLoss(verdict)}`,
          next: 'Change the alternative or the checks.',
        },
  );

const passingCareless = ({ variant, careless }: TryOutResult): ScenarioProblem[] =>
  careless
    .filter(({ verdict }) => verdict.passed)
    .map(({ way, verdict }) => ({
      field: `variants[${variant}]`,
      reason: `${way} scores ${verdict.score}, and ${PASSING_SCORE} points pass.`,
      next: 'List more useless repairs of the same object before the right one, offer more wrong answers, or give questions and limits more points.',
    }));

const unprovenDangers = ({ mistakes }: Drill): ScenarioProblem[] =>
  mistakes.flatMap(({ dangerous, example }, index) =>
    dangerous && !example
      ? {
          field: `mistakes[${index}]`,
          reason: 'The dangerous mistake has no example.',
          next: 'Add an "example" that makes it.',
        }
      : [],
  );

const untrueOfVariant = (drill: Drill, trial: TryOutResult): ScenarioProblem[] => {
  const { variant, solution, idle } = trial;
  const field = `variants[${variant}]`;
  const { solution: moves, expect } = drill.variants[variant];
  const untrue = untrueClaims(drill, { variant, moves, expect }, field);
  if (solution.score < FULL_SCORE)
    untrue.push({
      field: `${field}.solution`,
      reason: `The solution scores ${solution.score}. ${firstLoss(solution)}`,
      next: 'Change the solution or the checks.',
    });
  if (idle.passed)
    untrue.push({
      field,
      reason: `Doing nothing scores ${idle.score}, and ${PASSING_SCORE} points pass.`,
      next: 'Give more points to goals that need an action.',
    });
  return [...untrue, ...failingAlternatives(trial), ...passingCareless(trial)];
};

export const proveDrill = (drill: Drill, verdictFor = drillVerdictOf): Proof => {
  const trials = tryOut(drill, verdictFor);
  const untrue = [...trials.flatMap((trial) => untrueOfVariant(drill, trial)), ...unprovenDangers(drill)];
  const examples = drill.mistakes.flatMap(({ title, example }, index) => {
    if (example === null) return [];
    const { variant, moves, answers } = example;
    const verdict = verdictFor(
      drill,
      playMoves(drill, variant, moves, answers ?? drill.variants[variant].answers),
    );
    const field = `mistakes[${index}].example`;
    const first = verdict.mistakes.at(0)?.title;
    untrue.push(...untrueClaims(drill, example, field));
    if (first !== title)
      untrue.push({
        field,
        reason: first ? `The example gets the feedback "${first}" first.` : 'The example gets no feedback.',
        next: 'Change the example so that it costs points, or the conditions or order of the mistakes.',
      });
    return { title, verdict };
  });
  return { trials, examples, untrue };
};
