/** Labeled controls, each with its hint and with the problem that concerns it. */
import { useId, type ReactNode } from 'react';
import type { FieldProblem } from './use-deployment.ts';

type About = { label: string; hint?: string; problem?: string };
type Aria = { id: string; 'aria-invalid': boolean; 'aria-describedby': string };

/** The text of a problem, if it is about one of these fields. */
export const problemAt = (problem: FieldProblem | null, ...fields: string[]): string | undefined =>
  problem && fields.includes(problem.field ?? '') ? problem.text : undefined;

export function Problem({ text }: { text: string | undefined }) {
  return (
    text !== undefined && (
      <p className="wizard-problem" role="alert">
        {text}
      </p>
    )
  );
}

function Field({ label, hint, problem, control }: About & { control: (aria: Aria) => ReactNode }) {
  const id = useId();
  return (
    <div className="wizard-field">
      <label htmlFor={id}>{label}</label>
      <div>
        {control({ id, 'aria-invalid': problem !== undefined, 'aria-describedby': `${id}-about` })}
        <div id={`${id}-about`}>
          {hint && <p className="wizard-hint">{hint}</p>}
          <Problem text={problem} />
        </div>
      </div>
    </div>
  );
}

type TextProps = About & { value: string; onChange: (value: string) => void; isNumber?: boolean };

export function TextField({ value, onChange, isNumber, ...about }: TextProps) {
  const control = (aria: Aria) => (
    <input
      {...aria}
      className={isNumber ? 'wizard-number' : undefined}
      inputMode={isNumber ? 'numeric' : undefined}
      autoComplete="off"
      spellCheck={false}
      value={value}
      onChange={(event) => onChange(event.target.value)}
    />
  );
  return <Field {...about} control={control} />;
}

type SelectProps<T> = About & {
  value: T;
  options: readonly (readonly [value: T, text: string])[];
  onChange: (value: T) => void;
};

export function SelectField<T extends string | number | null>({
  value,
  options,
  onChange,
  ...about
}: SelectProps<T>) {
  const control = (aria: Aria) => (
    <select
      {...aria}
      value={value ?? ''}
      onChange={(event) => onChange(options[event.target.selectedIndex][0])}
    >
      {options.map(([one, text]) => (
        <option key={one} value={one ?? ''}>
          {text}
        </option>
      ))}
    </select>
  );
  return <Field {...about} control={control} />;
}

type CheckProps = { label: string; checked: boolean; onChange: (checked: boolean) => void };

export function CheckField({ label, checked, onChange }: CheckProps) {
  return (
    <label className="wizard-check">
      <input type="checkbox" checked={checked} onChange={(event) => onChange(event.target.checked)} />
      {label}
    </label>
  );
}
