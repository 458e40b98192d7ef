/** The form's building blocks: a labeled select, a number field and a section. */
import { useId, type ReactNode } from 'react';

type ChoiceProps<T extends string | number> = {
  label: string;
  value: T;
  options: readonly (readonly [value: T, text: string, disabled?: boolean])[];
  onChange: (value: T) => void;
  describedBy?: string;
};

export function Choice<T extends string | number>(props: ChoiceProps<T>) {
  const { label, value, options, onChange, describedBy } = props;
  const id = useId();
  return (
    <span className="draft-field">
      <label htmlFor={id}>{label}</label>
      <select
        id={id}
        aria-describedby={describedBy}
        value={value}
        onChange={(event) => onChange(options[event.target.selectedIndex][0])}
      >
        {options.map(([one, text, disabled]) => (
          <option key={one} value={one} disabled={disabled}>
            {text}
          </option>
        ))}
      </select>
    </span>
  );
}

type CountProps = {
  label: string;
  detail?: string;
  describedBy?: string;
  value: number;
  max: number;
  onChange: (n: number) => void;
};

/** A number field that is empty for zero, so that the nonzero counts stand out. */
export function Count({ label, detail, describedBy, value, max, onChange }: CountProps) {
  const id = useId();
  return (
    <span className="draft-count">
      <input
        id={id}
        type="number"
        min={0}
        max={max}
        placeholder="0"
        aria-describedby={describedBy}
        onFocus={(event) => event.target.select()}
        value={value === 0 ? '' : value}
        onChange={(event) =>
          onChange(Math.min(max, Math.max(0, Math.floor(event.target.valueAsNumber || 0))))
        }
      />
      <label htmlFor={id}>
        {label} {detail && <span className="ui-muted">{detail}</span>}
      </label>
    </span>
  );
}

export function FormSection({ title, children }: { title: string; children: ReactNode }) {
  return (
    <fieldset className="draft-section">
      <legend>{title}</legend>
      {children}
    </fieldset>
  );
}
