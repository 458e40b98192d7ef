/** Edits the questions of a draft. Their points reduce those of the checks. */
import { useId, useRef } from 'react';
import { nextId, type Draft, type DraftQuestion } from '../../model/draft.ts';
import { pointsOf } from '../../model/draft-points.ts';
import { FULL_SCORE } from '../../../simulation/domain/exercise/drill.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { changeDraft } from './draft-store.ts';
import { changedAt, NumberField, DraftTextField, Tick } from './fields.tsx';

const MAX_QUESTIONS = 10;
const MAX_ANSWERS = 12;
const NO_ANSWER = { text: '', feedback: '' };

type QuestionProps = { question: DraftQuestion; onChange: (changes: Partial<DraftQuestion>) => void };

function Answers({ question: { answers, right }, onChange }: QuestionProps) {
  const group = useId();
  const remove = (place: number) =>
    onChange({
      answers: answers.toSpliced(place, 1),
      right: right === place ? 0 : right - Number(right > place),
    });
  return answers.map(({ text, feedback, isDangerous = false }, place) => (
    <div key={place} className="trainer-stack trainer-answer">
      <DraftTextField
        label={`Answer ${place + 1}`}
        max={300}
        value={text}
        onChange={(next) => onChange({ answers: changedAt(answers, place, { text: next }) })}
      />
      <DraftTextField
        label={`Feedback on answer ${place + 1}`}
        max={1_000}
        value={feedback}
        onChange={(next) => onChange({ answers: changedAt(answers, place, { feedback: next }) })}
      />
      <div className="trainer-buttons">
        <label>
          <input
            type="radio"
            name={group}
            checked={right === place}
            onChange={() => onChange({ right: place })}
          />
          Answer {place + 1} is right
        </label>
        {right !== place && (
          <Tick
            isOn={isDangerous}
            onChange={(isOn) => onChange({ answers: changedAt(answers, place, { isDangerous: isOn }) })}
          >
            Answer {place + 1} is dangerous: it fails the drill
          </Tick>
        )}
        {answers.length > 2 && (
          <LinkButton onClick={() => remove(place)}>Remove answer {place + 1}</LinkButton>
        )}
      </div>
    </div>
  ));
}

function Question(props: QuestionProps & { name: string; points: number; onRemove: () => void }) {
  const { question, name, points, onChange, onRemove } = props;
  const { text, answers } = question;
  return (
    <fieldset className="trainer-stack trainer-card">
      <legend>{name}</legend>
      <DraftTextField label="Question" max={300} value={text} onChange={(next) => onChange({ text: next })} />
      <NumberField
        label={`Points for: ${name}`}
        unit="points"
        value={points}
        min={1}
        max={FULL_SCORE}
        onChange={(fixed) => onChange({ fixed })}
      />
      <Answers question={question} onChange={onChange} />
      <div className="trainer-buttons">
        {answers.length < MAX_ANSWERS && (
          <Button onClick={() => onChange({ answers: [...answers, NO_ANSWER] })}>Add an answer</Button>
        )}
        <Button onClick={onRemove}>Remove the question</Button>
      </div>
    </fieldset>
  );
}

export function DraftQuestions({ draft }: { draft: Draft }) {
  const { questions } = draft;
  const points = pointsOf(draft);
  const adder = useRef<HTMLButtonElement>(null);
  const add = () => {
    const question = {
      id: nextId('question', questions),
      fixed: null,
      text: '',
      answers: [NO_ANSWER, NO_ANSWER],
      right: 0,
    };
    changeDraft({ questions: [...questions, question] });
  };
  const remove = (place: number) => {
    changeDraft({ questions: questions.toSpliced(place, 1) });
    adder.current?.focus();
  };
  return (
    <>
      <Button ref={adder} disabled={questions.length >= MAX_QUESTIONS} onClick={add}>
        Add a question
      </Button>
      {questions.map((question, place) => (
        <Question
          key={question.id}
          question={question}
          name={`Question ${place + 1}`}
          points={points.get(question.id)!}
          onChange={(changes) => changeDraft({ questions: changedAt(questions, place, changes) })}
          onRemove={() => remove(place)}
        />
      ))}
    </>
  );
}
