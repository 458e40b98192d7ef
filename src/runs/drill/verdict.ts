/** What an attempt that was played to its end is worth, and why. */
import type { Verdict } from '../../domain/learn/attempt.ts';
import { PASSING_SCORE, type Check, type Drill, type Question } from '../../domain/learn/drill.ts';
import { costliestOf } from './costliest.ts';
import { filled, stillDownIn, totalOf } from './figures.ts';
import { deedsOf, playSolution, type Played } from './play.ts';
import { progressOf } from './progress.ts';
import type { Run } from './run.ts';
import { rowsOf, scoreOf, type Part } from './score.ts';

const MOST_MISTAKES = 2;

const OUTCOMES = {
  goal: ['Not reached.', 'Partly reached.', 'Reached.'],
  limit: ['Broken.', 'Exceeded.', 'Kept.'],
} as const;

const checkPart = (run: Run, check: Check): Part => {
  const standing = run.standing(check);
  const { share } = standing;
  const outcome = OUTCOMES[check.kind][Math.ceil(share) + Math.floor(share)];
  const progress = progressOf(run, check, standing, true);
  const reason = progress === '' ? outcome : `${outcome} ${progress}.`;
  return { kind: check.kind, text: check.text, of: check.points, share, reason };
};

const answerReason = ({ answers }: Question, given: number | null, right: number): string => {
  const chosen = given === null ? undefined : answers[given];
  const { text, feedback } = answers[right];
  if (given === right) return `Right: ${text} ${feedback}`.trim();
  const wrong = chosen ? `You answered: ${chosen.text} ${chosen.feedback}`.trim() : 'Not answered.';
  return `${wrong}\n\nThe right answer: ${text} ${feedback}`.trim();
};

const questionPart = (question: Question, given: number | null, right: number): Part => ({
  kind: 'question',
  text: question.text,
  of: question.points,
  share: Number(given === right),
  reason: answerReason(question, given, right),
});

const repairsOf = (drill: Drill, { attempt, run }: Played): Verdict['repairs'] =>
  deedsOf(drill, attempt).repairs.map(({ repair }, place) => {
    const helped = run.repaired.get(place);
    const outcome = helped === undefined ? 'late' : helped ? 'helped' : 'useless';
    return { text: drill.repairs.find(({ id }) => id === repair)!.text, outcome };
  });

/** The mistakes that a run shows, the most important one first. */
const mistakesIn = ({ mistakes }: Drill, { attempt, run }: Played): Drill['mistakes'] =>
  mistakes.filter(
    (one) => (one.variants?.includes(attempt.variant) ?? true) && run.standing(one).share === 1,
  );

export const verdictOf = (drill: Drill, played: Played): Verdict => {
  const { attempt, run } = played;
  const variant = drill.variants[attempt.variant];
  const solution = playSolution(drill, attempt.variant).run;
  const checks = drill.checks.map((check) => checkPart(run, check));
  const questions = drill.questions.map((one, i) =>
    questionPart(one, attempt.answers[i] ?? null, variant.answers[i]),
  );
  const rows = rowsOf([...questions, ...checks], Math.max(0, attempt.hints));
  const score = scoreOf(rows);
  // An unusual way that meets every check is no mistake.
  const mistakes = checks.every(({ share }) => share === 1) ? [] : mistakesIn(drill, played);
  const [stillDown, parStillDown] = [stillDownIn(run), stillDownIn(solution)];
  return {
    score,
    passed: score >= PASSING_SCORE,
    cause: variant.name,
    rows,
    mistakes: mistakes
      .slice(0, MOST_MISTAKES)
      .map(({ title, feedback }) => ({ title, feedback: filled(feedback, run, solution) })),
    costliest: costliestOf(run, solution),
    downtimeMs: totalOf(run, 'downtime'),
    parMs: totalOf(solution, 'downtime'),
    ...(stillDown > 0 && { stillDown }),
    ...(parStillDown > 0 && { parStillDown }),
    repairs: repairsOf(drill, played),
    solution: variant.steps,
  };
};
