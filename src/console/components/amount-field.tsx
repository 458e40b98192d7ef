/** A text field for a number as people write it, with its unit and its validation message. */
import { useId, type ComponentProps, type ReactNode } from 'react';
import { FormProblem } from '../ui/controls/form-row.tsx';
import './amount-field.css';

type AmountFieldProps = Pick<
  ComponentProps<'input'>,
  'onBlur' | 'onKeyDown' | 'disabled' | 'title' | 'placeholder'
> & {
  label: string;
  /** Shown after the label, such as the currency. */
  unit?: string;
  /** The field is part of a sentence that explains it, so only screen readers get the label. */
  isInSentence?: boolean;
  value: string;
  onChange: (text: string) => void;
  hint?: ReactNode;
  problem?: string;
};

export function AmountField({
  label,
  unit,
  isInSentence,
  onChange,
  hint,
  problem,
  ...input
}: AmountFieldProps) {
  const id = useId();
  return (
    <div className="amount-field">
      <label htmlFor={id} className={isInSentence ? 'ui-visually-hidden' : undefined}>
        {label}
        {unit && ` (${unit})`}
      </label>
      <input
        {...input}
        id={id}
        autoComplete="off"
        aria-invalid={problem !== undefined}
        aria-describedby={`${id}-about`}
        onChange={(event) => onChange(event.target.value)}
      />
      <div id={`${id}-about`}>
        {problem === undefined ? (
          hint && <p className="ui-form-hint">{hint}</p>
        ) : (
          <FormProblem>{problem}</FormProblem>
        )}
      </div>
    </div>
  );
}

/** Focuses the first invalid field of a rejected form, after the form has re-rendered. */
export const focusProblem = (form: HTMLElement): void =>
  void setTimeout(() => form.querySelector<HTMLElement>('[aria-invalid=true]')?.focus());
