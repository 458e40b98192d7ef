/** Scores a learner's answers, and finds the dangerous ones. */
import type { Attempt, DrillVerdict } from '../../simulation/domain/exercise/attempt.ts';
import type { DrillAnswer, Drill, DrillQuestion } from '../../simulation/domain/exercise/drill.ts';
import type { ScorePart } from './score.ts';

const chosenIn = ({ questions }: Drill, { answers }: Attempt, question: number): DrillAnswer | undefined =>
  questions[question].answers.find((_, index) => index === answers[question]);

/**
 * Whether an answer is harmless in the variant being played, but dangerous in every variant that fits the learner's
 * other answers. For example, a learner who believes that the other nodes are running, and still forces quorum, was
 * only lucky.
 */
const isContradiction = (drill: Drill, attempt: Attempt, question: number): boolean => {
  const dangerousIn = chosenIn(drill, attempt, question)?.dangerousIn ?? [];
  const believed = drill.variants.flatMap(({ answers }, variant) =>
    answers.every((right, other) => other === question || attempt.answers[other] === right) ? variant : [],
  );
  return (
    !dangerousIn.includes(attempt.variant) &&
    believed.length > 0 &&
    believed.every((variant) => dangerousIn.includes(variant))
  );
};

const CONTRADICTS = 'If your other answer were true, this one would do harm.';

/**
 * Returns the debrief's explanation of an answer, without repeating any feedback. A dangerous answer's feedback is left
 * out, because it appears at the top of the debrief.
 */
const answerReason = (
  { answers }: DrillQuestion,
  chosen: DrillAnswer | undefined,
  right: number,
  isDangerous: boolean,
): string => {
  const { text, feedback } = answers[right];
  if (chosen === answers[right]) return `Right: ${text} ${feedback}`.trim();
  const wrong = chosen
    ? `You answered: ${chosen.text} ${isDangerous ? '' : chosen.feedback}`.trim()
    : 'Not answered.';
  return `${wrong}\n\nThe right answer: ${text} ${feedback === chosen?.feedback ? '' : feedback}`.trim();
};

export const questionParts = (drill: Drill, attempt: Attempt): ScorePart[] =>
  drill.questions.map((question, index) => {
    const chosen = chosenIn(drill, attempt, index);
    const right = drill.variants[attempt.variant].answers[index];
    const isRight = chosen === question.answers[right];
    const isLuck = isRight && isContradiction(drill, attempt, index);
    return {
      kind: 'question',
      text: question.text,
      of: question.points,
      share: Number(isRight && !isLuck),
      reason: isLuck
        ? `You answered: ${chosen.text} That fits the hidden cause, but only by luck. ${CONTRADICTS}`
        : answerReason(question, chosen, right, chosen?.dangerousIn?.includes(attempt.variant) ?? false),
    };
  });

export const dangerousAnswers = (drill: Drill, attempt: Attempt): DrillVerdict['mistakes'] =>
  drill.questions.flatMap((_, index) => {
    const chosen = chosenIn(drill, attempt, index);
    const contradicts = isContradiction(drill, attempt, index);
    if (!chosen || !(contradicts || chosen.dangerousIn?.includes(attempt.variant))) return [];
    return {
      title: `You answered "${chosen.text.replace(/\.$/, '')}"`,
      feedback: contradicts ? `${CONTRADICTS} ${chosen.feedback}` : chosen.feedback,
      dangerous: true,
    };
  });
