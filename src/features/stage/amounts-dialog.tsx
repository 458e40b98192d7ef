/** Lets presenters put the amounts of their audience into a story. */
import { useId } from 'react';
import type { Money } from '../../domain/story.ts';
import { MINUTE } from '../../domain/units.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import './amounts-dialog.css';

type AmountsProps = { money: Money; onChange: (money: Money) => void; onClose: () => void };

const MINUTES_IN_A_WEEK = 10_080;

export function AmountsDialog({ money, onChange, onClose }: AmountsProps) {
  const id = useId();
  const names = Object.keys(money.perHour);
  const submit = (form: FormData) =>
    onChange({
      currency: form.get('currency') as string,
      repairMs: Number(form.get('repair')) * MINUTE,
      perHour: Object.fromEntries(form.getAll('amount').map((amount, i) => [names[i], Number(amount)])),
    });
  const buttons = (
    <>
      <Button onClick={onClose}>Cancel</Button>
      <Button look="primary" submit form={id}>
        Use these amounts
      </Button>
    </>
  );
  return (
    <Dialog
      title="Change the amounts"
      description="The amounts apply until you open a story again."
      open
      wide
      onClose={onClose}
      buttons={buttons}
    >
      <form
        id={id}
        onSubmit={(event) => {
          event.preventDefault();
          submit(new FormData(event.currentTarget));
        }}
      >
        <div className="stage-amounts">
          <label>
            Currency symbol <input name="currency" required maxLength={4} defaultValue={money.currency} />
          </label>
          <label>
            Repair time (minutes){' '}
            <input
              name="repair"
              type="number"
              required
              min={1}
              max={MINUTES_IN_A_WEEK}
              defaultValue={Math.ceil(money.repairMs / MINUTE)}
            />
          </label>
        </div>
        <fieldset className="stage-amounts">
          <legend>Cost of an hour of downtime</legend>
          {names.map((name) => (
            <label key={name}>
              {name}{' '}
              <input
                name="amount"
                type="number"
                required
                min={0}
                max={1e9}
                step="any"
                defaultValue={money.perHour[name]}
              />
            </label>
          ))}
        </fieldset>
      </form>
    </Dialog>
  );
}
