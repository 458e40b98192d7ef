/** Changes the facts of the open datacenter. All answers are applied together, as one Undo. */
import { useState, type FormEvent } from 'react';
import type { Answers, Fact } from '../model/fact.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { AnswerFields, focusBadFigure } from './answer-fields.tsx';

type AnswerFormProps = {
  facts: readonly Fact[];
  /** Why no answer can be given now. */
  disabled: string | undefined;
  onAnswers: (answers: Answers) => void;
};

export function AnswerForm({ facts, disabled, onAnswers }: AnswerFormProps) {
  const [answers, setAnswers] = useState<Answers>({});
  const reason =
    disabled ?? (Object.keys(answers).length === 0 ? 'Change or confirm a fact first.' : undefined);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (!focusBadFigure(event.currentTarget) && reason === undefined) onAnswers(answers);
  };
  return (
    <form className="fact-form" aria-label="Facts" onSubmit={submit}>
      <AnswerFields facts={facts} answers={answers} onChange={setAnswers} />
      <Button submit look={reason ? 'plain' : 'primary'} aria-disabled={reason !== undefined} title={reason}>
        Use these answers
      </Button>
    </form>
  );
}
