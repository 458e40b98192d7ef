/** The two questions of a lesson: the guess at its start, and the check at its end. */
import { useState } from 'react';
import { RIGHT_ANSWER, type Lesson } from '../../model/lesson.ts';
import { StatusBadge } from '../../../console/ui/controls/status-badge.tsx';
import { scrollIntoViewRef, LessonPage } from './stage.tsx';

type ThinkProps = { think: Lesson['think']; onGuess: (answer: number) => void };

export function Think({ think: { question, answers }, onGuess }: ThinkProps) {
  return (
    <LessonPage title="Think first">
      <p>{question}</p>
      <ul className="lesson-answers">
        {answers.map((text, answer) => (
          <li key={text}>
            <button type="button" onClick={() => onGuess(answer)}>
              {text}
            </button>
          </li>
        ))}
      </ul>
      <p className="ui-muted">Choose your best guess. It is not scored, and you will try it out next.</p>
    </LessonPage>
  );
}

export function Guess({ think: { answers, right }, guess }: { think: Lesson['think']; guess: number }) {
  return (
    <dl className="lesson-guess">
      <dt>Your guess</dt>
      <dd>{answers[guess]}</dd>
      <dt>{guess === right ? <StatusBadge status="good" text="You were right" /> : 'The answer'}</dt>
      {guess !== right && <dd>{answers[right]}</dd>}
    </dl>
  );
}

const shuffled = (count: number): number[] =>
  Array.from({ length: count }, (_, answer) => ({ answer, rank: Math.random() }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ answer }) => answer);

type CheckProps = { check: Lesson['check']; given: readonly number[]; onAnswer: (answer: number) => void };

/**
 * The final question, which the learner retries until the answer is right. Each chosen answer shows its feedback, also
 * after the right one was found.
 */
export function Check({ check: { question, answers }, given, onAnswer }: CheckProps) {
  const [order] = useState(() => shuffled(answers.length));
  return (
    <LessonPage title="Check">
      <p>{question}</p>
      <ul className="lesson-answers">
        {order.map((answer) => {
          const isRight = answer === RIGHT_ANSWER;
          const isGiven = given.includes(answer);
          return (
            <li key={answer} data-outcome={isGiven ? (isRight ? 'right' : 'wrong') : undefined}>
              <button type="button" aria-disabled={isGiven} onClick={() => !isGiven && onAnswer(answer)}>
                {answers[answer].text}
              </button>
              {isGiven && (
                <p ref={scrollIntoViewRef}>
                  <StatusBadge status={isRight ? 'good' : 'error'} text={isRight ? 'Right.' : 'Not right.'} />{' '}
                  {answers[answer].feedback}
                </p>
              )}
            </li>
          );
        })}
      </ul>
    </LessonPage>
  );
}
