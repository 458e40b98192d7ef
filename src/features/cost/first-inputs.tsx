/** The three figures that matter most. Each takes effect on Enter, or when the focus leaves its field. */
import { useState } from 'react';
import { useOrder } from '../../client/order.tsx';
import { amountText } from '../../domain/money/amount-text.ts';
import { FIGURE_NAMES, FIGURES } from '../../domain/money/figures.ts';
import type { FigureName, Money } from '../../domain/money/money.ts';
import type { PlanText } from '../../domain/money/plan-text.ts';
import type { CostPlan } from '../../domain/money/plan.ts';
import { readAmount, typedText } from '../../domain/money/typed-amount.ts';
import { AmountField } from '../../explain/amount-field.tsx';
import { originOf, unitOf } from './figure-words.ts';

const FIRST = FIGURE_NAMES.filter((name) => FIGURES[name].group === 'Company');

/** `readOnly`: the reason why nothing can be changed. */
type InputsProps = { money: Money; readOnly: string | undefined };

function Input({ name, money, readOnly }: InputsProps & { name: FigureName }) {
  const order = useOrder();
  const [draft, setDraft] = useState<{ text: string; problem?: string; isSent?: true } | null>(null);
  const present = typedText(money[name], FIGURES[name].unit);
  const apply = async () => {
    if (draft === null || draft.isSent) return;
    const read = readAmount(draft.text, FIGURES[name], money.currency);
    if ('problem' in read) return setDraft({ ...draft, ...read });
    setDraft({ text: draft.text, isSent: true });
    if (read.value !== money[name]) await order('configureMoney', { [name]: read.value });
    setDraft((now) => (now?.isSent ? null : now));
  };
  return (
    <AmountField
      label={FIGURES[name].label}
      unit={unitOf(name, money.currency)}
      value={draft?.text ?? present}
      hint={originOf(name, money[name], money.exchangeRate)}
      problem={draft?.problem && `${draft.problem} The result still uses ${present}.`}
      disabled={readOnly !== undefined}
      title={readOnly}
      onChange={(text) => setDraft({ text })}
      onBlur={() => void apply()}
      onKeyDown={({ key }) => (key === 'Enter' ? void apply() : key === 'Escape' && setDraft(null))}
    />
  );
}

export function FirstInputs({ plan, ...props }: InputsProps & { plan: CostPlan & PlanText }) {
  return (
    <div className="cost-inputs" role="group" aria-label="Your company">
      {FIRST.map((name) => (
        <Input key={name} name={name} {...props} />
      ))}
      <p className="cost-hour">
        <span>An hour of downtime costs</span> <b>{amountText(plan.perHour, plan.currency)}</b>{' '}
        <span className="ui-form-hint">All services, on average</span>
      </p>
      <p className="cost-working">{plan.hour}</p>
    </div>
  );
}
