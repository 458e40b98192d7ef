/** A select for a short list. It passes the option's value to `onChange` instead of a string. */
import { useId } from 'react';

export type ChoiceOption<T> = readonly [value: T, text: string];

type ChoiceProps<T> = {
  label: string;
  /** Gives the label to screen readers only, because the table row already shows it. */
  inTable?: boolean;
  value: T;
  options: readonly ChoiceOption<T>[];
  isInvalid?: boolean;
  onChange: (value: T) => void;
};

export function AssessmentChoice<T>({ label, inTable, value, options, isInvalid, onChange }: ChoiceProps<T>) {
  const id = useId();
  return (
    <div className="assessment-choice">
      {!inTable && <label htmlFor={id}>{label}</label>}
      <select
        id={id}
        aria-label={inTable ? label : undefined}
        aria-invalid={isInvalid}
        value={options.findIndex(([other]) => other === value)}
        onChange={({ target }) => onChange(options[Number(target.value)][0])}
      >
        {options.map(([, text], place) => (
          <option key={text} value={place}>
            {text}
          </option>
        ))}
      </select>
    </div>
  );
}
