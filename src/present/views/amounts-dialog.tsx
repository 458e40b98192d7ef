/** Lets presenters enter their audience's amounts into a story. */
import { useId, useState } from 'react';
import {
  CURRENCY_PATTERN,
  CURRENCY_RULE,
  VM_AMOUNT,
} from '../../simulation/domain/business-figures/figures.ts';
import {
  readAmount,
  typedText,
  type ParsedAmount,
} from '../../simulation/domain/business-figures/typed-amount.ts';
import type { PlayedStory, StoryAmounts } from '../../simulation/domain/replay/story.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { AmountField, focusProblem } from '../../console/components/amount-field.tsx';
import { Button } from '../../console/ui/controls/button.tsx';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import { amountGroups } from './amount-groups.ts';
import './amounts-dialog.css';

type AmountsProps = {
  story: PlayedStory;
  amounts: StoryAmounts;
  /** Null restores the amounts of the story file. */
  onChange: (amounts: StoryAmounts | null) => void;
  onClose: () => void;
};

const REPAIR_MINUTES = { unit: 'count', min: 1, max: 10_080 } as const;

const valueOf = (read: ParsedAmount): number => ('value' in read ? read.value : NaN);
const problemOf = (read: ParsedAmount) => ('problem' in read ? read.problem : undefined);

export function AmountsDialog({ story, amounts, onChange, onClose }: AmountsProps) {
  const id = useId();
  const [typed, setTyped] = useState<Partial<Record<string, string>>>({});
  const [isChecked, setChecked] = useState(false);
  const currency = typed.currency ?? amounts.currency;
  const currencyProblem = CURRENCY_PATTERN.test(currency.trim()) ? undefined : `Enter ${CURRENCY_RULE}.`;
  const repairText = typed.repair ?? typedText(Math.ceil(amounts.repairMs / MINUTE));
  const repair = readAmount(repairText, REPAIR_MINUTES, currency);
  const groups = amountGroups(story).map((group, i) => {
    const text = typed[i] ?? typedText(group.perHour);
    return { ...group, text, read: readAmount(text, VM_AMOUNT, currency) };
  });
  const field = (key: string | number, value: string, problem: string | undefined) => ({
    value,
    problem: isChecked ? problem : undefined,
    onChange: (text: string) => setTyped({ ...typed, [key]: text }),
  });
  const submit = (form: HTMLElement) => {
    setChecked(true);
    if (currencyProblem || [repair, ...groups.map(({ read }) => read)].some(problemOf))
      return focusProblem(form);
    const perHour = groups.flatMap(({ vms, read }) => vms.map((vm) => [vm, valueOf(read)] as const));
    onChange({
      currency: currency.trim(),
      repairMs: valueOf(repair) * MINUTE,
      perHour: amounts.perHour && Object.fromEntries(perHour),
    });
  };
  const buttons = (
    <>
      <Button onClick={() => onChange(null)}>Use the story’s amounts</Button>
      <Button onClick={onClose}>Cancel</Button>
      <Button look="primary" submit form={id}>
        Use these amounts
      </Button>
    </>
  );
  return (
    <Dialog
      title="Change the amounts"
      description="The amounts apply to this story until you close the tab."
      open
      wide
      onClose={onClose}
      buttons={buttons}
    >
      <form
        id={id}
        className="stage-amounts"
        onSubmit={(event) => {
          event.preventDefault();
          submit(event.currentTarget);
        }}
      >
        <div className="amount-fields">
          <AmountField label="Currency symbol" {...field('currency', currency, currencyProblem)} />
          <AmountField
            label="Repair time"
            unit="minutes"
            {...field('repair', repairText, problemOf(repair))}
          />
        </div>
        {groups.length > 0 && (
          <fieldset className="amount-fields">
            <legend>Cost of an hour of downtime</legend>
            {groups.map(({ label, vms, text, read }, i) => (
              <AmountField key={i} label={label} hint={vms.join(', ')} {...field(i, text, problemOf(read))} />
            ))}
          </fieldset>
        )}
      </form>
    </Dialog>
  );
}
