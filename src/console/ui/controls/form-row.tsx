/** A labeled control in a dialog, with its hint and validation message below it. */
import { useId, type ReactNode } from 'react';
import './form-row.css';

/** The attributes that link a control to its label, hint and validation message. */
export type RowControl = { id: string; 'aria-describedby': string; 'aria-invalid': boolean };

type FormRowProps = {
  label: string;
  hint?: ReactNode;
  problem?: string | undefined;
  children: (control: RowControl) => ReactNode;
};

export function FormRow({ label, hint, problem, children }: FormRowProps) {
  const id = useId();
  return (
    <div className="ui-form-row">
      <label htmlFor={id}>{label}</label>
      <div>
        {children({ id, 'aria-describedby': `${id}-about`, 'aria-invalid': problem !== undefined })}
        <div id={`${id}-about`}>
          {hint && <p className="ui-form-hint">{hint}</p>}
          {problem !== undefined && <FormProblem>{problem}</FormProblem>}
        </div>
      </div>
    </div>
  );
}

export function FormProblem({ children }: { children: ReactNode }) {
  return (
    <p className="ui-form-problem" role="alert">
      {children}
    </p>
  );
}

type GigabytesProps = RowControl & { value: string; onChange: (text: string) => void };

export function GigabytesInput({ onChange, ...input }: GigabytesProps) {
  return (
    <span className="ui-form-amount">
      <input {...input} inputMode="decimal" onChange={(event) => onChange(event.target.value)} /> GB
    </span>
  );
}

/** Limits in MiB. They are checked here because the API's refusal would use MiB, a unit that the user did not type. */
type Sizes = { min: number; max: number };

/**
 * Parses a size, which is in GB unless a unit follows. Returns MiB, or null if the text is not a size within the
 * limits.
 */
export const gigabytesAsMB = (text: string, { min, max }: Sizes): number | null => {
  const [, amount, unit = 'G'] = /^(\d+(?:\.\d+)?)\s*(?:([MGT])i?B)?$/i.exec(text.trim()) ?? [];
  const sizeMB = Math.round(Number(amount) * 1_024 ** ['M', 'G', 'T'].indexOf(unit.toUpperCase()));
  return sizeMB >= min && sizeMB <= max ? sizeMB : null;
};

/** Returns the message for an invalid size, with both limits in a form that the field accepts. */
export const gigabytesWanted = ({ min, max }: Sizes): string =>
  `Enter a size from ${min / 1_024} to ${max / 1_024} GB.`;
