import { useMutation } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { LONGEST_NAME } from '../../model/result.ts';
import { cleanLine, isReadable } from '../../../simulation/domain/names.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { DraftTextField } from './fields.tsx';
import './trainer.css';

export const NAME_MISSING = 'Enter your name, so that your trainer knows whose result it is.';

type ResultFormProps = {
  label: string;
  learner?: string | undefined;
  save: (learner: string) => Promise<boolean>;
};

/** Saves the result, and asks for the name unless the `learner` is known. It is not remembered, because classrooms share computers. */
export function ResultForm({ label, learner, save }: ResultFormProps) {
  const [typed, setName] = useState('');
  const name = learner ?? typed;
  const button = useRef<HTMLButtonElement>(null);
  const {
    mutate,
    error,
    data: isSaved,
  } = useMutation({
    mutationFn: async () => {
      if (!isReadable(cleanLine(name))) throw new Error(NAME_MISSING);
      button.current?.focus();
      return save(name);
    },
  });
  return (
    <form
      className="trainer-stack"
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <div className={learner === undefined ? 'trainer-save' : undefined}>
        {/* The key remounts the field after saving, so that the surrounding dialog sees no unsaved input. */}
        {learner === undefined && (
          <DraftTextField
            key={String(isSaved)}
            label="Your name, for a trainer"
            max={LONGEST_NAME}
            value={name}
            onChange={setName}
          />
        )}
        <Button submit ref={button}>
          {label}
        </Button>
      </div>
      {error && <FormProblem>{error.message}</FormProblem>}
      {isSaved && <p role="status">The result is among your downloads. Send that file to your trainer.</p>}
    </form>
  );
}
