import { useEffect, useId, useRef, useState } from 'react';
import { useExerciseRequest } from '../../../../console/api-hooks/exercise.ts';
import type { ShownDrill } from '../../../../simulation/domain/exercise/exercise.ts';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { Marked } from '../../prose.tsx';

type QuestionProps = ShownDrill['questions'][number] & { question: number };

function Question({ question, text, answers, chosen }: QuestionProps) {
  const name = useId();
  const runAction = useExerciseRequest();
  // Shows the choice optimistically, because arrow keys can move faster than an answer is stored.
  const [sent, setSent] = useState<number | null>(null);
  if (sent !== null && sent === chosen) setSent(null);
  const choose = async (answer: number) => {
    setSent(answer);
    if (!(await runAction({ kind: 'answer', question, answer }))) setSent(null);
  };
  return (
    <fieldset className="desk-question">
      <legend>
        <Marked text={text} />
      </legend>
      {answers.map(({ answer, text: label }) => (
        <label key={answer}>
          <input
            type="radio"
            name={name}
            checked={(sent ?? chosen) === answer}
            onChange={() => void choose(answer)}
          />
          <span>
            <Marked text={label} />
          </span>
        </label>
      ))}
    </fieldset>
  );
}

type QuestionsProps = Pick<ShownDrill, 'questions'> & { onClose: () => void };

/** Shows one question at a time beside the panel. It is not modal, so that the learner can look things up. */
export function DrillQuestions({ questions, onClose }: QuestionsProps) {
  const [index, setIndex] = useState(() =>
    Math.max(
      0,
      questions.findIndex(({ chosen }) => chosen === null),
    ),
  );
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.focus(), [index]);
  const isLast = index === questions.length - 1;
  const title = questions.length === 1 ? 'Question' : `Question ${index + 1} of ${questions.length}`;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- Escape closes it from any control inside
    <div
      ref={box}
      className="desk-questions"
      role="group"
      aria-label={title}
      tabIndex={-1}
      data-floating
      onKeyDown={({ key }) => key === 'Escape' && onClose()}
    >
      <h3>{title}</h3>
      <Question key={index} {...questions[index]} question={index} />
      <p className="ui-muted">
        You can change an answer until you finish. A dangerous answer fails the drill.
      </p>
      <div>
        {index > 0 && <Button onClick={() => setIndex(index - 1)}>Back</Button>}
        <Button onClick={onClose}>{isLast ? 'Done' : 'Close'}</Button>
        {!isLast && <Button onClick={() => setIndex(index + 1)}>Next question</Button>}
      </div>
    </div>
  );
}
