/** Fields that the dialogs for a new host and a new cluster share. */
import { FormRow } from '../../../ui/controls/form-row.tsx';

type ChoiceRowProps<T extends string> = {
  label: string;
  value: T;
  options: readonly (readonly [value: T, text: string])[];
  onChange: (value: T) => void;
  hint?: string | undefined;
  problem?: string | undefined;
};

export function SetupChoiceRow<T extends string>({ value, options, onChange, ...row }: ChoiceRowProps<T>) {
  const isListed = options.some(([one]) => one === value);
  return (
    <FormRow {...row}>
      {(control) => (
        <select {...control} value={value} onChange={(event) => onChange(event.target.value as T)}>
          {/* Without this option, the browser would show another one as selected. */}
          {!isListed && <option value={value}>No longer available</option>}
          {options.map(([one, text]) => (
            <option key={one} value={one}>
              {text}
            </option>
          ))}
        </select>
      )}
    </FormRow>
  );
}

type TextRowProps = Pick<ChoiceRowProps<string>, 'label' | 'value' | 'onChange' | 'hint' | 'problem'> & {
  longest: number;
};

export function TextRow({ value, onChange, longest, ...row }: TextRowProps) {
  return (
    <FormRow {...row}>
      {(control) => (
        <input
          {...control}
          type="text"
          value={value}
          maxLength={longest}
          autoComplete="off"
          spellCheck={false}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
    </FormRow>
  );
}

export const labelEntriesOf = <K extends string>(names: Readonly<Record<K, string>>) =>
  Object.entries(names) as [K, string][];
