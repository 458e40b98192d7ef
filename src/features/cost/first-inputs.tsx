/** The figures that matter most. Each takes effect on Enter, or when the focus leaves its field. */
import { useState } from 'react';
import { useOrder } from '../../client/order.tsx';
import { amountText } from '../../domain/money/amount-text.ts';
import { FIGURES } from '../../domain/money/figures.ts';
import { WHOSE_HOUR } from '../../domain/money/hour-text.ts';
import type { FigureName, Money } from '../../domain/money/money.ts';
import { originOf } from '../../domain/money/origins.ts';
import type { PlanText } from '../../domain/money/plan-text.ts';
import type { CostPlan } from '../../domain/money/plan.ts';
import { figureText, readAmount } from '../../domain/money/typed-amount.ts';
import { AmountField } from '../../explain/amount-field.tsx';
import { unitOf } from './figure-unit.ts';

const COMPANY: FigureName[] = ['employees', 'hourOfWork', 'dependencePercent', 'salesPerDay'];
const OFFER: FigureName[] = ['costOfWorkingHour', 'quote', 'termYears'];

/** `readOnly`: the reason why nothing can be changed. */
type InputsProps = { money: Money; readOnly: string | undefined };

function Input({ name, money, plan, readOnly }: InputsProps & { name: FigureName; plan: CostPlan }) {
  const order = useOrder();
  const [draft, setDraft] = useState<{ text: string; problem?: string; isSent?: true } | null>(null);
  const isOfServices = name === 'dependencePercent' && money[name] === 0;
  const present = figureText(
    isOfServices ? Number((100 * plan.dependence).toFixed(1)) : money[name],
    FIGURES[name].unit,
  );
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
      hint={
        isOfServices
          ? 'From the users of the services'
          : originOf(name, money[name], plan.basis, money.exchangeRate)
      }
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
  const input = (name: FigureName) => <Input key={name} name={name} plan={plan} {...props} />;
  return (
    <div className="cost-inputs" role="group" aria-label="The company">
      {COMPANY.map(input)}
      <p className="cost-working">{plan.working}</p>
      {OFFER.map(input)}
      <p className="cost-hour">
        <span>A working hour of downtime costs</span> <b>{amountText(plan.workingHour, plan.currency)}</b>{' '}
        <span className="ui-form-hint">No virtual machine runs; {WHOSE_HOUR[plan.hourFrom]}</span>
      </p>
    </div>
  );
}
