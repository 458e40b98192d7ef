/** Labeled controls, each with its hint and with the problem that concerns it. */
import { FormProblem, FormRow, type RowControl } from '../../../ui/controls/form-row.tsx';
import type { FieldProblem } from './use-deployment.ts';

type About = { label: string; hint?: string; problem?: string };

/** The text of a problem, if it is about one of these fields. */
export const problemAt = (problem: FieldProblem | null, ...fields: string[]): string | undefined =>
  problem && fields.includes(problem.field ?? '') ? problem.text : undefined;

export function Problem({ text }: { text: string | undefined }) {
  return text !== undefined && <FormProblem>{text}</FormProblem>;
}

type TextProps = About & { value: string; onChange: (value: string) => void; isNumber?: boolean };

export function TextField({ value, onChange, isNumber, ...about }: TextProps) {
  const control = (aria: RowControl) => (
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
  return <FormRow {...about}>{control}</FormRow>;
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
  const control = (aria: RowControl) => (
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
  return <FormRow {...about}>{control}</FormRow>;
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
