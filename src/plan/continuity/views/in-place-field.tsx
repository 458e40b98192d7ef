import { useState } from 'react';
import { RUNBOOK_LIMITS } from '../../../simulation/domain/runbook/runbook.ts';

type Props = {
  label: string;
  placeholder: string;
  value: string;
  type?: 'tel';
  /** Resolves to whether the text was accepted. A refused text stays in the field. */
  onEnter: (text: string) => Promise<boolean>;
};

/** A text that is typed over where it stands. Enter or leaving the field saves it, and Escape takes it back. */
export function InPlaceField({ label, placeholder, value, type, onEnter }: Props) {
  // An accepted text is shown until the value arrives that replaces the one that it was typed over.
  const [typed, setTyped] = useState<{ text: string; over: string; isSent: boolean } | null>(null);
  if (typed?.isSent && typed.over !== value) setTyped(null);
  const save = async () => {
    if (!typed || typed.isSent) return;
    if (typed.text.trim() === value) return setTyped(null);
    setTyped({ ...typed, over: value, isSent: true });
    if (!(await onEnter(typed.text))) setTyped(typed);
  };
  return (
    <input
      type={type}
      aria-label={label}
      placeholder={placeholder}
      maxLength={RUNBOOK_LIMITS.name}
      autoComplete="off"
      value={typed?.text ?? value}
      onChange={({ target }) => setTyped({ text: target.value, over: value, isSent: false })}
      onBlur={() => void save()}
      onKeyDown={({ key }) => {
        if (key === 'Enter') void save();
        if (key === 'Escape') setTyped(null);
      }}
    />
  );
}
