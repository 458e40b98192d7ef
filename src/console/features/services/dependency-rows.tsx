/** Edits the dependencies of a service. */
import type { RowControl } from '../../ui/controls/form-row.tsx';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import { newDependency, type DependencyDraft } from './draft.ts';

type DependencyRowsProps = {
  control: RowControl;
  /** The names of the other services. */
  others: readonly string[];
  rows: readonly DependencyDraft[];
  onChange: (rows: readonly DependencyDraft[]) => void;
};

const TIMES = [
  { field: 'holds', label: 'Holds for', unit: 'min' },
  { field: 'recovers', label: 'recovers in', unit: 's' },
] as const;

export function DependencyRows({ control, others, rows, onChange }: DependencyRowsProps) {
  const change = (row: DependencyDraft, to: Partial<DependencyDraft>) =>
    onChange(rows.map((it) => (it === row ? { ...it, ...to } : it)));
  const remove = (row: DependencyDraft) => {
    // Moves the focus first, because the button is removed with its row.
    document.getElementById(control.id)?.focus();
    onChange(rows.filter((it) => it !== row));
  };
  return (
    <>
      <select
        {...control}
        value=""
        onChange={({ target }) => onChange([...rows, newDependency(target.value)])}
      >
        <option value="" disabled>
          Add a service…
        </option>
        {others
          .filter((name) => !rows.some(({ service }) => service === name))
          .map((name) => (
            <option key={name} value={name} translate="no">
              {name}
            </option>
          ))}
      </select>
      {rows.map((row) => (
        <div key={row.service} className="services-dependency" role="group" aria-label={row.service}>
          <select
            aria-label={`Kind of dependency on ${row.service}`}
            value={row.isNeeded ? 'Needs' : 'Uses'}
            onChange={({ target }) => change(row, { isNeeded: target.value === 'Needs' })}
          >
            <option value="Needs">Needs</option>
            <option value="Uses">Uses</option>
          </select>
          <strong>{row.service}</strong>
          {row.isNeeded &&
            TIMES.map(({ field, label, unit }) => (
              <label key={field}>
                {label}{' '}
                <input
                  inputMode="decimal"
                  value={row[field]}
                  onChange={({ target }) => change(row, { [field]: target.value })}
                />{' '}
                {unit}
              </label>
            ))}
          <ToolButton
            iconOnly
            action={{ id: 'remove', label: `Remove ${row.service}`, icon: 'close', run: () => remove(row) }}
          />
        </div>
      ))}
    </>
  );
}
