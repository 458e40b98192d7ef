/** A labeled control of a dialog, with its hint and its problem below it. */
import { useId, type ReactNode } from 'react';
import './form-row.css';

/** What ties a control to its label, hint and problem. */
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

/** Returns MiB, or null unless the text is a number above zero. */
export const gigabytesAsMB = (text: string): number | null =>
  /^\d{1,9}(\.\d+)?$/.test(text.trim()) && Number(text) > 0 ? Math.round(Number(text) * 1_024) : null;

export const NOT_GIGABYTES = 'Enter a size in GB, such as 100 or 1.5.';
