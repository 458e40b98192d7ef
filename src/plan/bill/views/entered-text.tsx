/** A text field that applies its value on blur, and a single line also on Enter. */
import { type ChangeEvent, type KeyboardEvent, useState } from 'react';

type Props = {
  label: string;
  value: string;
  maxLength: number;
  placeholder?: string;
  rows?: number;
  disabled: string | undefined;
  onApply: (text: string) => void;
};

export function EnteredText({ label, value, rows, disabled, onApply, ...field }: Props) {
  const [draft, setDraft] = useState<string | null>(null);
  const apply = () => {
    if (draft !== null && draft.trim() !== value) onApply(draft.trim());
    setDraft(null);
  };
  const props = {
    ...field,
    'aria-label': label,
    autoComplete: 'off',
    disabled: disabled !== undefined,
    title: disabled,
    value: draft ?? value,
    onChange: (event: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => {
      // A dialog would ask before it is closed, although nothing is lost.
      event.stopPropagation();
      setDraft(event.target.value);
    },
    onBlur: apply,
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key === 'Enter' && !rows) apply();
      if (event.key !== 'Escape' || draft === null) return;
      event.stopPropagation();
      setDraft(null);
    },
  };
  return rows ? <textarea {...props} rows={rows} /> : <input {...props} />;
}
