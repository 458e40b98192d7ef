/** What a learner did, in words for a trainer. */
import { STEP_OUTCOMES, stepText, type Attempt, type Verdict } from '../../domain/learn/attempt.ts';
import type { Drill } from '../../domain/learn/drill.ts';
import type { Done } from '../../domain/learn/result.ts';
import { timeText } from '../../domain/text/clock-text.ts';

const answersOf = ({ questions, variants }: Drill, { answers, variant }: Attempt): string[] =>
  questions.map((question, place) => {
    const chosen = question.answers.find((_, i) => i === answers[place]);
    if (!chosen) return `No answer to "${question.text}"`;
    const isRight = answers[place] === variants[variant].answers[place];
    const how = chosen.dangerousIn?.includes(variant) ? 'Dangerous' : isRight ? 'Right' : 'Wrong';
    return `${how} answer to "${question.text}": ${chosen.text}`;
  });

export const doneIn = (drill: Drill, attempt: Attempt, { steps, remaining = [] }: Verdict): Done => {
  const clock = (at: number) => timeText(drill.scenario.startsAt, at);
  const hints = drill.hints.slice(0, attempt.hints).map((hint, place) => `Took hint ${place + 1}: ${hint}`);
  const lines = [
    ...steps.map((step) => ({
      time: clock(step.at),
      text: `${stepText(step)}${step.outcome ? `. ${STEP_OUTCOMES[step.outcome]}` : ''}`,
    })),
    { time: clock(attempt.finishedAt!), text: 'Finished' },
    ...[...answersOf(drill, attempt), ...hints].map((text) => ({ time: '', text })),
  ];
  // Stars mark the labels of the console.
  return { steps: lines.map(({ time, text }) => ({ time, text: text.replaceAll('*', '') })), remaining };
};
