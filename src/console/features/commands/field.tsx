import { useId } from 'react';
import type { FormField } from '../../api-hooks/form-fields.ts';
import type { RefusedValues } from './choices.ts';
import { Control, CHOOSE } from './controls.tsx';
import { hintOf, isTypedField } from './hint.ts';
import type { FieldProblem } from './read-form.ts';
import type { FormValue } from './start-values.ts';

type FieldProps = {
  field: FormField;
  value: FormValue;
  refused: RefusedValues;
  searchAbove?: number;
  problem: FieldProblem | undefined;
  onChange: (value: FormValue) => void;
};

/** Whether the field starts empty and may stay empty. */
const isOptional = ({ required, defaultValue }: FormField): boolean =>
  !required && (defaultValue === undefined || defaultValue === null || defaultValue === '');

const nameOfField = (field: FormField): string =>
  isOptional(field) && (isTypedField(field) || field.defaultValue === undefined)
    ? `${field.label} (optional)`
    : field.label;

const emptyText = ({ required, defaultValue, empty = 'No change' }: FormField): string | null => {
  if (defaultValue !== undefined) return null;
  return required ? CHOOSE : empty;
};

/** One field of a form: label, control, hint and problem. */
export function Field({ field, value, refused, searchAbove, problem, onChange }: FieldProps) {
  const id = useId();
  const { label, shape, required, nullable, none } = field;
  const hint = hintOf(field);
  const name = nameOfField(field);
  const about = [hint && `${id}-hint`, problem && `${id}-problem`].filter(Boolean).join(' ');
  return (
    <div className="orders-field">
      {shape.is === 'list' ? <span>{name}</span> : <label htmlFor={id}>{name}</label>}
      <div>
        <Control
          shape={shape}
          empty={emptyText(field)}
          none={nullable ? none : (shape.is === 'list' && field.empty) || null}
          refused={refused}
          searchAbove={searchAbove}
          value={value}
          onChange={onChange}
          named={{
            label,
            aria: {
              id,
              'aria-describedby': about === '' ? undefined : about,
              'aria-invalid': problem !== undefined,
              'aria-required': required && !nullable,
            },
          }}
        />
        {hint !== '' && (
          <p id={`${id}-hint`} className="orders-hint">
            {hint}
          </p>
        )}
        {problem && <ProblemText id={`${id}-problem`} problem={problem} />}
      </div>
    </div>
  );
}

export function ProblemText({ id, problem }: { id?: string; problem: FieldProblem }) {
  const { title, reason, next } = problem;
  return (
    <p id={id} className="orders-problem" role="alert">
      {title !== undefined && <strong>{title}. </strong>}
      {reason} {next}
    </p>
  );
}
