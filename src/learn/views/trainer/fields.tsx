/** The fields of the editor, with their labels above them, because the panel is narrow. */
import { useId, useState, type ReactNode } from 'react';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';

/** Returns a copy of the list with `changes` merged into the item at `index`. */
export const changedAt = <T,>(list: readonly T[], index: number, changes: Partial<T>): T[] =>
  list.with(index, { ...list[index], ...changes });

type TextFieldProps = {
  label: string;
  hint?: string;
  value: string;
  max: number;
  /** If omitted, the field is a single line. */
  rows?: number;
  onChange: (text: string) => void;
};

export function DraftTextField({ label, hint, value, max, rows, onChange }: TextFieldProps) {
  const id = useId();
  const control = {
    id,
    value,
    maxLength: max,
    'aria-describedby': hint && `${id}-hint`,
    onChange: ({ target }: { target: { value: string } }) => onChange(target.value),
  };
  return (
    <div className="trainer-field">
      <label htmlFor={id}>{label}</label>
      {rows ? <textarea {...control} rows={rows} /> : <input {...control} />}
      {hint && (
        <p id={`${id}-hint`} className="ui-form-hint">
          {hint}
        </p>
      )}
    </div>
  );
}

type NumberFieldProps = {
  /** The accessible name. */
  label: string;
  /** The text after the input. */
  unit: ReactNode;
  value: number;
  min: number;
  max: number;
  onChange: (value: number) => void;
};

/** A field for a whole number. The typed text stays until blur, and only a valid number is passed on. */
export function NumberField({ label, unit, value, min, max, onChange }: NumberFieldProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const isValid = (text: string) => /^\s*\d+\s*$/.test(text) && Number(text) >= min && Number(text) <= max;
  const isWrong = typed !== null && typed !== '' && !isValid(typed);
  return (
    <div className="trainer-number">
      <input
        aria-label={label}
        aria-invalid={isWrong}
        inputMode="numeric"
        value={typed ?? value}
        onChange={({ target }) => {
          setTyped(target.value);
          if (isValid(target.value)) onChange(Number(target.value));
        }}
        onBlur={() => setTyped(null)}
      />{' '}
      {unit}
      {isWrong && (
        <FormProblem>
          Enter a whole number from {min} to {max}.
        </FormProblem>
      )}
    </div>
  );
}

type TickProps = { isOn: boolean; isFixed?: boolean; onChange: (isOn: boolean) => void; children: ReactNode };

export function Tick({ isOn, isFixed, onChange, children }: TickProps) {
  return (
    <label className="trainer-tick">
      <input
        type="checkbox"
        checked={isOn}
        disabled={isFixed}
        onChange={({ target }) => onChange(target.checked)}
      />
      <span>{children}</span>
    </label>
  );
}
