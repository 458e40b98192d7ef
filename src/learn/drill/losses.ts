/** What the steps of an attempt lose: the pass, or points. Its answers count as right. */
import { PASSING_SCORE, type Check, type Drill } from '../../simulation/domain/exercise/drill.ts';
import { guessesIn, lapsesIn } from './essentials.ts';
import type { Harm } from './harm/handover.ts';
import type { PlayedAttempt } from './play.ts';
import { scoreOf } from './score.ts';
import { drillVerdictOf } from './verdict.ts';

/** `id` is the same in two runs that lose the same thing. `text` is a sentence. */
export type Loss = Harm & { isFatal: boolean };

export const missedText = ({ kind, text }: Check): string =>
  `You ${kind === 'limit' ? 'broke the limit' : 'missed the goal'} "${text.replaceAll('*', '')}".`;

const fatal = (harms: readonly Harm[]): Loss[] => harms.map(({ id, text }) => ({ id, text, isFatal: true }));

/** Returns the losses, the gravest first. Useless repairs and needless restarts count only toward the points. */
export const attemptLossesIn = (drill: Drill, { attempt, run }: PlayedAttempt): Loss[] => {
  const played = { run, attempt: { ...attempt, answers: drill.variants[attempt.variant].answers } };
  const { mistakes, rows } = drillVerdictOf(drill, played);
  const { harms, causes } = lapsesIn(drill, played);
  const dangers = mistakes.flatMap(({ title, dangerous }) =>
    dangerous ? { id: title, text: `${title}.` } : [],
  );
  const checks = drill.checks.flatMap((check, index) =>
    run.criterionStatus(check).share < 1
      ? { id: `check ${index}`, text: missedText(check), isFatal: check.essential === true }
      : [],
  );
  const isShort = scoreOf(rows.filter(({ kind }) => kind !== 'danger')) < PASSING_SCORE;
  return [
    ...fatal([...guessesIn(drill, played), ...dangers, ...harms]),
    ...checks,
    ...fatal(causes),
    ...fatal(isShort ? [{ id: 'points', text: `You earned fewer than ${PASSING_SCORE} points.` }] : []),
  ];
};
