/** Describes what a learner did, for a trainer. */
import {
  STEP_OUTCOMES,
  takenStepText,
  type Attempt,
  type DrillVerdict,
} from '../../simulation/domain/exercise/attempt.ts';
import { ESSENTIALS, type Drill } from '../../simulation/domain/exercise/drill.ts';
import type { LearnerActivity } from '../model/result.ts';
import { dayOf, timeText } from '../../simulation/domain/text/clock-text.ts';

type Answered = { how: 'Right' | 'Wrong' | 'Dangerous' | 'No'; text: string };

const answersOf = ({ questions, variants }: Drill, { answers, variant }: Attempt): Answered[] =>
  questions.map((question, index) => {
    const chosen = question.answers.find((_, i) => i === answers[index]);
    if (!chosen) return { how: 'No', text: `No answer to "${question.text}"` };
    const isRight = answers[index] === variants[variant].answers[index];
    const how = chosen.dangerousIn?.includes(variant) ? 'Dangerous' : isRight ? 'Right' : 'Wrong';
    return { how, text: `${how} answer to "${question.text}": ${chosen.text}` };
  });

/**
 * The same mistake has the same text in every attempt, so that a class's mistakes can be counted. Causes come before
 * their effects. Each answer is listed instead of the condition about all answers, which would outnumber any of them.
 */
export const mistakesIn = (drill: Drill, attempt: Attempt, verdict: DrillVerdict): string[] => {
  const { mistakes, repairs, missed = [], rows } = verdict;
  const answered = (wanted: Answered['how']) =>
    answersOf(drill, attempt).flatMap(({ how, text }) => (how === wanted ? text : []));
  const aboutAnswers = ESSENTIALS.answers(drill.questions.length);
  const named = [
    ...mistakes.map(({ title, dangerous }) => (dangerous ? `Dangerous: ${title}` : title)),
    ...repairs.filter(({ outcome }) => outcome === 'useless').map(({ text }) => `Not needed: ${text}`),
    ...answered('Wrong'),
    ...missed.filter(({ text }) => text !== aboutAnswers).map(({ text }) => `Missed: ${text}`),
    ...answered('No'),
    ...rows.filter(({ kind }) => kind === 'repairs').map(({ text }) => text),
  ];
  // An attempt that was only slow has no other trace of what cost its points.
  const reduced = rows.flatMap(({ kind, points, of, text }) =>
    (kind === 'goal' || kind === 'limit') && points < of ? `Lost points: ${text}` : [],
  );
  return (named.length > 0 ? named : reduced).map((text) => text.replaceAll('*', '').replace(/\.$/, ''));
};

export const doneIn = (
  drill: Drill,
  attempt: Attempt,
  { steps, remaining = [] }: DrillVerdict,
): LearnerActivity => {
  const clock = (at: number) => {
    const { startsAt } = drill.scenario;
    const day = dayOf(startsAt, at);
    return `${day > 0 ? `Day ${day + 1}, ` : ''}${timeText(startsAt, at)}`;
  };
  const hints = drill.hints.slice(0, attempt.hints).map((hint, index) => `Took hint ${index + 1}: ${hint}`);
  const lines = [
    ...steps.map((step) => ({
      time: clock(step.at),
      text: `${takenStepText(step)}${step.outcome ? `. ${STEP_OUTCOMES[step.outcome]}` : ''}`,
    })),
    { time: clock(attempt.finishedAt!), text: 'Finished' },
    ...[...answersOf(drill, attempt).map(({ text }) => text), ...hints].map((text) => ({ time: '', text })),
  ];
  // Asterisks mark console labels.
  return { steps: lines.map(({ time, text }) => ({ time, text: text.replaceAll('*', '') })), remaining };
};
