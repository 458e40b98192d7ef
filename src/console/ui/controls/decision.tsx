/** A choice between a few options, each shown with its consequence. */
import { useId } from 'react';
import { FormProblem } from './form-row.tsx';
import './decision.css';

export type DecisionOption<T> = { value: T; label: string; consequence: string };

type DecisionProps<T> = {
  legend: string;
  options: readonly DecisionOption<T>[];
  /** null until the user has decided. */
  value: T | null;
  onChange: (value: T) => void;
  hint?: string | undefined;
  problem?: string | undefined;
};

export function Decision<T extends string>({
  legend,
  options,
  value,
  onChange,
  hint,
  problem,
}: DecisionProps<T>) {
  const id = useId();
  return (
    <fieldset className="ui-decision" aria-describedby={id}>
      <legend>{legend}</legend>
      {options.map((option) => (
        <label key={option.value}>
          <input
            type="radio"
            name={id}
            checked={option.value === value}
            onChange={() => onChange(option.value)}
          />
          <span>
            {option.label} <small>{option.consequence}</small>
          </span>
        </label>
      ))}
      <div id={id}>
        {hint && <p className="ui-form-hint">{hint}</p>}
        {problem !== undefined && <FormProblem>{problem}</FormProblem>}
      </div>
    </fieldset>
  );
}
