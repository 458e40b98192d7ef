/** A field for a figure that applies its value on Enter or on blur. */
import { type ComponentProps, useState } from 'react';
import type { ParsedAmount } from '../../simulation/domain/business-figures/typed-amount.ts';
import { AmountField } from './amount-field.tsx';

type EnteredAmountProps = Omit<ComponentProps<typeof AmountField>, 'onChange' | 'problem'> & {
  read: (text: string) => ParsedAmount;
  onApply: (value: number) => unknown;
};

export function EnteredAmount({ value: present, read, onApply, ...field }: EnteredAmountProps) {
  const [draft, setDraft] = useState<{ text: string; problem?: string; isSent?: true } | null>(null);
  const apply = async () => {
    if (draft === null || draft.isSent) return;
    const parsed = read(draft.text);
    if ('problem' in parsed) return setDraft({ ...draft, ...parsed });
    setDraft({ text: draft.text, isSent: true });
    await onApply(parsed.value);
    setDraft((now) => (now?.isSent ? null : now));
  };
  return (
    <AmountField
      {...field}
      value={draft?.text ?? present}
      problem={
        draft?.problem && `${draft.problem} The result ${present ? `still uses ${present}` : 'is unchanged'}.`
      }
      onChange={(text) => setDraft({ text })}
      onBlur={() => void apply()}
      onKeyDown={(event) => {
        if (event.key === 'Enter') void apply();
        if (event.key !== 'Escape' || draft === null) return;
        // The first Escape only discards the draft; the next one closes the section.
        event.stopPropagation();
        setDraft(null);
      }}
    />
  );
}
