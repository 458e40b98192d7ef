/** Inline fields for the most important cost figures. Each applies its value on Enter or on blur. */
import type { ReactNode } from 'react';
import { useRunAction } from '../../../console/api-hooks/run-action.tsx';
import { useAnswer } from '../../../console/api-hooks/use-current.ts';
import { FIGURES } from '../../../simulation/domain/business-figures/figures.ts';
import type { FigureName, Money } from '../../../simulation/domain/business-figures/money.ts';
import { figureOriginOf } from '../../../simulation/domain/business-figures/origins.ts';
import { EnteredAmount } from '../../../console/components/entered-amount.tsx';
import { useReadOnly } from '../../../console/store/selectors/rows.ts';
import { figureInputText, readField, figureUnitOf } from './figure-field.ts';

type FigureInputProps = {
  name: FigureName;
  money: Money;
  hint?: string;
  isInSentence?: boolean;
  label?: string;
  /** The field shows the figure divided by this factor, rounded to a whole number. */
  factor?: number;
  placeholder?: string | undefined;
};

function FigureInput({ name, money, factor, label = FIGURES[name].label, ...field }: FigureInputProps) {
  const [runAction, readOnly] = [useRunAction(), useReadOnly()];
  const value = factor ? Math.round(money[name] / factor) : money[name];
  return (
    <EnteredAmount
      {...field}
      label={label}
      unit={figureUnitOf(name, money.currency)}
      value={figureInputText(name, value, money.currency)}
      disabled={readOnly !== undefined}
      title={readOnly}
      read={(text) => readField(name, text, money.currency)}
      onApply={(typed) => typed !== value && runAction('configureMoney', { [name]: typed * (factor ?? 1) })}
    />
  );
}

/** A group of figure fields, each with the source of its figure as a hint. */
export function FigureInputs({
  title,
  names,
  money,
  children,
}: {
  children?: ReactNode;
  title: string;
  names: readonly FigureName[];
  money: Money;
}) {
  const basis = useAnswer('enteredMoney').data?.basis;
  return (
    <fieldset className="amount-fields">
      <legend>{title}</legend>
      {names.map((name) => (
        <FigureInput
          key={name}
          name={name}
          money={money}
          hint={basis && figureOriginOf(name, money[name], basis, money.exchangeRate)}
        />
      ))}
      {children}
    </fieldset>
  );
}
