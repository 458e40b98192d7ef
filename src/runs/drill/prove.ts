/** Plays everything that a drill says about itself, and finds what is not true. */
import type { Verdict } from '../../domain/learn/attempt.ts';
import {
  FULL_SCORE,
  PASSING_SCORE,
  repairOrder,
  scenarioOf,
  type Drill,
  type Example,
} from '../../domain/learn/drill.ts';
import type { ScenarioProblem } from '../../scenario/problems.ts';
import { runCase } from '../conditions/run-case.ts';
import { playMoves } from './play.ts';
import { tryOut, type Trial } from './trial.ts';
import { verdictOf } from './verdict.ts';

export type Proof = {
  trials: Trial[];
  /** Of the mistakes that have an example. */
  examples: { title: string; verdict: Verdict }[];
  untrue: ScenarioProblem[];
};

/** Claims are checked on the whole run as a datacenter file, with the hidden actions first. */
const untrueClaims = (
  drill: Drill,
  { variant, moves, expect }: Omit<Example, 'answers'>,
  field: string,
): ScenarioProblem[] => {
  if (expect.length === 0) return [];
  const scenario = scenarioOf(drill, variant);
  const orders = moves.map((move) =>
    'do' in move
      ? move
      : repairOrder(
          drill.repairs.find(({ id }) => id === move.repair)!,
          move.at,
        ),
  );
  return runCase({ ...scenario, orders: [...scenario.orders, ...orders], expect }).wrong.map((line) => ({
    field,
    reason: `${line}.`,
    next: 'Correct the claim, and the text that makes it.',
  }));
};

const untrueOfVariant = (drill: Drill, { variant, solution, idle }: Trial): ScenarioProblem[] => {
  const field = `variants[${variant}]`;
  const { solution: moves, expect } = drill.variants[variant];
  const lost = solution.rows
    .filter(({ points, of }) => points < of)
    .map(({ text, reason }) => `"${text}": ${reason}`);
  const untrue = untrueClaims(drill, { variant, moves, expect }, field);
  if (solution.score < FULL_SCORE)
    untrue.push({
      field: `${field}.solution`,
      reason: `The solution scores ${solution.score}. ${lost[0]}`,
      next: 'Change the solution or the checks.',
    });
  if (idle.passed)
    untrue.push({
      field,
      reason: `Doing nothing scores ${idle.score}, and ${PASSING_SCORE} points pass.`,
      next: 'Give more points to goals that need an action.',
    });
  return untrue;
};

export const prove = (drill: Drill): Proof => {
  const trials = tryOut(drill);
  const untrue = trials.flatMap((trial) => untrueOfVariant(drill, trial));
  const examples = drill.mistakes.flatMap(({ title, example }, place) => {
    if (example === null) return [];
    const { variant, moves, answers } = example;
    const verdict = verdictOf(
      drill,
      playMoves(drill, variant, moves, answers ?? drill.variants[variant].answers),
    );
    const field = `mistakes[${place}].example`;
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
