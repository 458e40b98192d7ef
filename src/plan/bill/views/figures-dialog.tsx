/** The dialog that edits all cost figures. Each shows its source and year, or is marked as our own assumption. */
import { useId, useState } from 'react';
import { useOneTimeAnswer } from '../../../console/api-hooks/one-time-answers.ts';
import { runInSequence } from '../../../console/api-hooks/action-sequence.ts';
import { useRunAction } from '../../../console/api-hooks/run-action.tsx';
import {
  FIGURE_GROUPS,
  FIGURES,
  figureNamesOf,
  moneyOn,
} from '../../../simulation/domain/business-figures/figures.ts';
import type {
  EnteredMoney,
  FigureName,
  Money,
  VmAmount,
} from '../../../simulation/domain/business-figures/money.ts';
import type { ParsedAmount } from '../../../simulation/domain/business-figures/typed-amount.ts';
import { AmountField, focusProblem } from '../../../console/components/amount-field.tsx';
import { useAll } from '../../../console/store/hooks.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { figureUnitOf, figureHintOf } from './figure-field.ts';
import { readFiguresDraft, type DraftResult, type FiguresDraft, type FigureField } from './figures-draft.ts';
import './bill.css';

type FormProps = Pick<EnteredMoney, 'basis' | 'amounts'> & {
  money: Money;
  description: string;
  /** Figures that do not apply to the owner of the form. */
  without?: readonly FigureName[];
  /** Resolves to whether the figures were taken. */
  onUse: (result: DraftResult) => Promise<boolean>;
  onClose: () => void;
};

const TITLE = 'Change all figures';

function AddAmount({ listed, onAdd }: { listed: readonly VmAmount[]; onAdd: (amount: VmAmount) => void }) {
  const taken = new Set(listed.map(({ vm }) => vm));
  const others = useAll('vms').filter(({ id }) => !taken.has(id));
  const add = (chosen: string) => {
    const { id, name } = others.find((vm) => vm.id === chosen)!;
    onAdd({ vm: id, name, perHour: 0 });
  };
  return (
    <select
      aria-label="Add an amount for a virtual machine"
      value=""
      onChange={({ target }) => add(target.value)}
    >
      <option value="" disabled>
        Add an amount for a virtual machine…
      </option>
      {others.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </select>
  );
}

function FiguresForm({ money, basis, amounts, description, without = [], onUse, onClose }: FormProps) {
  const id = useId();
  const [draft, setDraft] = useState<FiguresDraft>({ restoreDefaults: false, typed: {} });
  const [listed, setListed] = useState(amounts);
  /** The field being edited, which shows no problem until it loses the focus. */
  const [typing, setTyping] = useState<FigureField | null>(null);
  const [isSending, setSending] = useState(false);
  const { currency, currencyProblem, exchangeRate, figures, machines, result } = readFiguresDraft(
    draft,
    money,
    listed,
    basis,
  );
  const shown = figureNamesOf(basis.priceYear).filter((name) => !without.includes(name));
  const field = (name: FigureField, value: string, problem: string | undefined) => ({
    value,
    problem: typing === name ? undefined : problem,
    onBlur: () => setTyping(null),
    onChange: (text: string) => {
      setTyping(name);
      setDraft({ ...draft, typed: { ...draft.typed, [name]: text } });
    },
  });
  const problemOf = (read: ParsedAmount) => ('problem' in read ? read.problem : undefined);
  const submit = async (form: HTMLElement) => {
    setTyping(null);
    if (result === null) return focusProblem(form);
    setSending(true);
    if (!(await onUse(result))) setSending(false);
  };
  const buttons = (
    <>
      <Button onClick={() => setDraft({ restoreDefaults: true, typed: {} })}>Restore defaults</Button>
      <Button onClick={onClose}>Cancel</Button>
      <Button look="primary" submit form={id} disabled={isSending}>
        Use these figures
      </Button>
    </>
  );
  return (
    <Dialog
      title={TITLE}
      description={description}
      open
      wide
      hasDraft={draft.restoreDefaults}
      onClose={onClose}
      buttons={buttons}
    >
      <form
        id={id}
        className="cost-figures"
        onSubmit={(event) => {
          event.preventDefault();
          void submit(event.currentTarget);
        }}
      >
        {FIGURE_GROUPS.map((group) => (
          <fieldset key={group} className="amount-fields">
            <legend>{group}</legend>
            {group === 'Currency' && (
              <AmountField
                label="Currency"
                hint="A sign or a code, such as € or CHF"
                {...field('currency', draft.typed.currency ?? currency, currencyProblem)}
              />
            )}
            {figures
              .filter(({ name }) => FIGURES[name].group === group && shown.includes(name))
              .map(({ name, text, read }) => (
                <AmountField
                  key={name}
                  label={FIGURES[name].label}
                  unit={figureUnitOf(name, currency)}
                  hint={
                    name === 'exchangeRate'
                      ? 'Converts the default amounts, but not your own'
                      : figureHintOf(name, 'value' in read ? read.value : undefined, basis, exchangeRate)
                  }
                  {...field(name, text, problemOf(read))}
                />
              ))}
          </fieldset>
        ))}
        <fieldset className="amount-fields">
          <legend>Fixed amounts per hour of downtime, besides lost work and sales</legend>
          {machines.map(({ vm, name, text, read }) => (
            <AmountField key={vm} label={name} unit={currency} {...field(vm, text, problemOf(read))} />
          ))}
          <AddAmount listed={listed} onAdd={(amount) => setListed([...listed, amount])} />
        </fieldset>
      </form>
    </Dialog>
  );
}

/** Loads the figures once when the dialog opens, and never shows a cached response from earlier. */
export function FiguresDialog(props: { onClose: () => void }) {
  const runAction = useRunAction();
  const [money, entered] = [useOneTimeAnswer('money'), useOneTimeAnswer('enteredMoney')];
  const error = money.error ?? entered.error;
  const apply = async ({ changes }: DraftResult) => {
    const isDone = await runInSequence(
      runAction,
      changes.map((args) => ({ name: 'configureMoney', args }) as const),
    );
    if (isDone) props.onClose();
    return isDone;
  };
  if (money.data && entered.data)
    return (
      <FiguresForm
        {...props}
        {...entered.data}
        money={money.data}
        onUse={apply}
        description="The figures are kept with the open datacenter, and apply to every amount in the console and in reports."
      />
    );
  return (
    error && (
      <Dialog
        title={TITLE}
        open
        onClose={props.onClose}
        buttons={<Button onClick={props.onClose}>Close</Button>}
      >
        <p role="alert">{error.message}</p>
      </Dialog>
    )
  );
}

/** Quotes and open amounts are for the hardware of one company. */
const NOT_IN_STORIES: FigureName[] = ['quote', 'renewalQuote', 'stillDue'];

type StoryFiguresProps = {
  entered: EnteredMoney;
  onUse: (entered: EnteredMoney) => void;
  onClose: () => void;
};

/** The same form for the figures of a story. It changes no datacenter. */
export function StoryFiguresDialog({ entered, onUse, onClose }: StoryFiguresProps) {
  return (
    <FiguresForm
      {...entered}
      money={moneyOn(entered.basis, entered.figures)}
      description={`The figures apply until you close the tab. The story has the prices of ${entered.basis.priceYear}. The open datacenter does not change.`}
      without={NOT_IN_STORIES}
      onUse={async (result) => {
        onUse(result.entered);
        return true;
      }}
      onClose={onClose}
    />
  );
}
