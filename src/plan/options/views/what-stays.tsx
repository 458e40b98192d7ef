/** The fold What stays: the term, the growth, the quotes, and what is owned, kept or too old. */
import { useState } from 'react';
import type { Money, FigureName } from '../../../simulation/domain/business-figures/money.ts';
import { useRunAction } from '../../../console/api-hooks/run-action.tsx';
import { useReadOnly } from '../../../console/store/selectors/rows.ts';
import { EnteredAmount } from '../../../console/components/entered-amount.tsx';
import { readAmount } from '../../../simulation/domain/business-figures/typed-amount.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { Entries } from '../../bill/views/use-entries.ts';
import type { OptionsRun } from './use-options.ts';
import { useAnswer } from '../../../console/api-hooks/use-current.ts';
import { FigureInputs } from '../../bill/views/figure-inputs.tsx';
import { Option } from '../../risks/views/targets/target-controls.tsx';

const DISCOUNT = { unit: 'percent', min: 0, max: 95 } as const;

/** The figure `quote` stores the discount as the price of all that today's setup has. */
function Discount({ money, listPrice }: { money: Money; listPrice: number }) {
  const [runAction, readOnly] = [useRunAction(), useReadOnly()];
  const percent = money.quote > 0 ? Math.round(1_000 * (1 - money.quote / listPrice)) / 10 : 0;
  return (
    <EnteredAmount
      label="Vendor’s discount"
      unit="%"
      hint="On our estimates for hardware and licenses"
      value={percent === 0 ? '' : String(percent)}
      disabled={readOnly !== undefined}
      title={readOnly}
      read={(text) => (text.trim() === '' ? { value: 0 } : readAmount(text, DISCOUNT, money.currency))}
      onApply={(typed) =>
        typed !== percent && runAction('configureMoney', { quote: typed && listPrice * (1 - typed / 100) })
      }
    />
  );
}

function OldHosts({
  hosts,
  entries: { entries, change, disabled },
}: Pick<Scenario, 'hosts'> & { entries: Entries }) {
  const old = (entries.oldHosts ?? []).filter((name) => hosts.some((it) => it.name === name));
  const box = (label: string, names: readonly string[]) => (
    <label key={label} className="cost-owned">
      <input
        type="checkbox"
        checked={names.every((name) => old.includes(name))}
        disabled={disabled !== undefined}
        onChange={({ target }) =>
          change({ oldHosts: [...new Set(old)[target.checked ? 'union' : 'difference'](new Set(names))] })
        }
      />
      {label}
    </label>
  );
  return (
    <fieldset className="cost-stays">
      <legend>Too old: every suggestion replaces these hosts</legend>
      {hosts.length > 1 &&
        box(
          'All hosts',
          hosts.map(({ name }) => name),
        )}
      {hosts.map(({ name }) => box(name, [name]))}
    </fieldset>
  );
}

export function WhatStays({ run: { comparison, lastSetup, entries } }: { run: OptionsRun }) {
  const money = useAnswer('money').data;
  // The controls stay while the options are compared again, so that the focus does too.
  const [known, setKnown] = useState(comparison);
  if (comparison && comparison !== known) setKnown(comparison);
  if (!known || !money || !lastSetup) return null;
  const { keeps, isOwned, isAssumed, renewal, listPrice } = known;
  const names: FigureName[] = [
    'termYears',
    'growthPercent',
    ...(renewal ? (['renewalQuote'] as const) : []),
    ...(isOwned && money.stillDue > 0 ? (['stillDue'] as const) : []),
  ];
  return (
    <>
      <fieldset className="cost-stays">
        <legend>Today’s setup</legend>
        <Option name="alreadyOwned" isOn={isOwned} />
        {keeps.storage !== undefined && <Option name="keepsStorage" isOn={keeps.storage} />}
        {keeps.platform !== undefined && <Option name="keepsPlatform" isOn={keeps.platform} />}
      </fieldset>
      {isOwned && !isAssumed && <OldHosts hosts={lastSetup.hosts} entries={entries} />}
      <FigureInputs title="All options get the same terms" names={names} money={money}>
        {listPrice > 0 && <Discount money={money} listPrice={listPrice} />}
      </FigureInputs>
    </>
  );
}
