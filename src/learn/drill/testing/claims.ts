/**
 * Checks what a bundled drill's feedback claims about an attempt, separately from the conditions that show it. A text
 * that claims more than those conditions is false for some attempt.
 *
 * `claims/ID.json` maps words of a title or feedback to what must be true whenever they are shown: conditions at the
 * end, `when` and `conditions` as in a check, or "given" for what no learner can change.
 */
import { existsSync, readFileSync } from 'node:fs';
import type { Attempt, DrillVerdict } from '../../../simulation/domain/exercise/attempt.ts';
import { type Criterion, type Drill } from '../../../simulation/domain/exercise/drill.ts';
import { toCondition } from '../../../simulation/scenario/parse.ts';
import { shareOf } from '../../../simulation/replay/conditions/unmet.ts';
import { learnerInputOf, runSetupOf } from '../play.ts';
import { openRun } from '../run.ts';
import { drillFile } from '../schema.ts';

export type Claim = { words: string; criterion: Criterion | null };

const criterionIn = (written: unknown): Criterion => {
  const fields = Array.isArray(written) ? { conditions: written } : (written as object);
  const { when, conditions } = drillFile.shape.checks.element.parse({
    kind: 'goal',
    points: 1,
    text: '-',
    ...fields,
  });
  return { when, conditions: conditions.map(toCondition) };
};

export const claimsIn = (file: object): Claim[] =>
  Object.entries(file).map(([words, written]) => ({
    words,
    criterion: written === 'given' ? null : criterionIn(written),
  }));

export const claimsOf = (id: string): Claim[] => {
  const path = `${import.meta.dirname}/claims/${id}.json`;
  return existsSync(path) ? claimsIn(JSON.parse(readFileSync(path, 'utf8')) as object) : [];
};

/** Matches sentences that report what happened, by the past tense or "still". Rules and advice use the present tense. */
const REPORTS =
  /\b(was|were|had|did|went|took|ran|came|got|kept|left|lost|made|began|gave|met|could|would have|still|now|(?<!\b(is|are|be|a|an|the|stays?) )[a-z]{2,}[^e\W]ed)\b/i;

const sentencesOf = ({ mistakes }: Drill): string[] =>
  mistakes.flatMap(({ title, feedback }) => [title, ...feedback.split(/(?<=[.!?])\s+/)]);

/** Returns the sentences of mistakes that report what happened but have no claim. */
export const unclaimed = (drill: Drill, claims: readonly Claim[]): string[] =>
  sentencesOf(drill).filter(
    (text) => REPORTS.test(text) && !claims.some(({ words }) => text.includes(words)),
  );

export const unusedClaims = (drill: Drill, claims: readonly Claim[]): string[] =>
  claims
    .map(({ words }) => words)
    .filter((words) => !sentencesOf(drill).some((text) => text.includes(words)));

/** Matches the text of a placeholder that has no real value. */
const EMPTY_FIGURES = /no virtual machine|a virtual machine|(?<![\d.,]|(?:min|h) )0 m?s\b/g;

const emptyFiguresIn = (text: string): number =>
  text.replaceAll(/\{[^{}]*\}/g, '').match(EMPTY_FIGURES)?.length ?? 0;

/** Replays the attempt, and returns a line for each false statement in its feedback. */
export const falseFeedback = (
  drill: Drill,
  claims: readonly Claim[],
  attempt: Attempt,
  { mistakes }: DrillVerdict,
): string[] => {
  const shown = mistakes.flatMap((reported) =>
    drill.mistakes
      .filter(
        ({ title, variants }) => title === reported.title && (variants?.includes(attempt.variant) ?? true),
      )
      .map((written) => ({ told: reported, written })),
  );
  const due = claims.flatMap(({ words, criterion }) =>
    criterion && shown.some(({ written }) => `${written.title}\n${written.feedback}`.includes(words))
      ? { words, criterion }
      : [],
  );
  const empty = shown
    .filter(
      ({ told, written }) =>
        /[{}]/.test(told.feedback) || emptyFiguresIn(told.feedback) > emptyFiguresIn(written.feedback),
    )
    .map(({ told }) => `A figure has nothing to tell: ${told.feedback}`);
  if (due.length === 0) return empty;
  const run = openRun(
    runSetupOf(drill, attempt.variant),
    due.map(({ criterion }) => criterion),
  );
  run.catchUp(learnerInputOf(drill, attempt), drill.scenario.untilMs);
  const untrue = due.flatMap(({ words, criterion }) =>
    run
      .criterionStatus(criterion)
      .findings.filter((finding) => shareOf(finding) < 1)
      .map(
        ({ subject, field, found, expected }) =>
          `"${words}": ${subject}: ${field} is ${found}, not ${expected}`,
      ),
  );
  return [...empty, ...untrue];
};
