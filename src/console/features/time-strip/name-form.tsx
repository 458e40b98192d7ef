import { useId, useState } from 'react';
import { isReadable } from '../../../simulation/domain/names.ts';
import { branchNameProblem, type BranchInfo } from '../../../simulation/domain/replay/timeline.ts';
import './branches.css';

type NameFormProps = {
  id?: string;
  label: string;
  first: string;
  others: readonly BranchInfo[];
  onName: (name: string) => void;
};

/** A form for the name of a branch. It submits only a valid name. */
export function NameForm({ id, label, first, others, onName }: NameFormProps) {
  const problemId = useId();
  const [text, setText] = useState(first);
  const problem =
    branchNameProblem(text.trim(), others) ??
    (isReadable(text) ? null : 'The name needs a letter, digit or symbol.');
  return (
    <form
      id={id}
      className="time-name"
      onSubmit={(event) => {
        event.preventDefault();
        if (problem === null) onName(text.trim());
      }}
    >
      <label>
        {label}
        <input
          value={text}
          autoFocus
          aria-invalid={problem !== null}
          aria-describedby={problemId}
          onFocus={({ target }) => target.select()}
          onChange={({ target }) => setText(target.value)}
        />
      </label>
      <p id={problemId} role="alert" className="time-problem">
        {problem && `${problem} Enter another name.`}
      </p>
    </form>
  );
}
