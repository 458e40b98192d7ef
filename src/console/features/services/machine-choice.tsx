/** A filterable checklist for choosing the machines of a service among thousands. */
import { useState } from 'react';
import type { MemberId } from '../../../simulation/domain/services/service.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { useAll } from '../../store/hooks.tsx';
import type { RowControl } from '../../ui/controls/form-row.tsx';

type MachineChoiceProps = {
  control: RowControl;
  chosen: readonly MemberId[];
  onChange: (machines: readonly MemberId[]) => void;
};

const MAX_SHOWN = 200;

export function MachineChoice({ control, chosen, onChange }: MachineChoiceProps) {
  const [filter, setFilter] = useState('');
  /** Only the initially chosen machines sort to the top, so that no row moves under the pointer. */
  const [first] = useState(() => new Set(chosen));
  const all = [
    ...useAll('guestClusters').map(({ id, name }) => ({ id, label: `${name} (guest cluster)` })),
    ...useAll('vms').map(({ id, name }) => ({ id, label: name })),
    ...useAll('servers').flatMap(({ id, name, vm }) =>
      vm === null ? { id, label: `${name} (server)` } : [],
    ),
  ];
  const matching = all
    .filter(({ label }) => label.toLowerCase().includes(filter.trim().toLowerCase()))
    .sort((a, b) => Number(first.has(b.id)) - Number(first.has(a.id)));
  const isChosen = new Set(chosen);
  return (
    <>
      <input
        {...control}
        type="search"
        placeholder="Filter"
        value={filter}
        onChange={({ target }) => setFilter(target.value)}
      />
      <div className="services-machines" role="group" aria-label="Machines to choose from">
        {matching.slice(0, MAX_SHOWN).map(({ id, label }) => (
          <label key={id}>
            <input
              type="checkbox"
              checked={isChosen.has(id)}
              onChange={({ target }) =>
                onChange(target.checked ? [...chosen, id] : chosen.filter((it) => it !== id))
              }
            />
            {label}
          </label>
        ))}
        {matching.length === 0 && <p className="ui-muted">No machine matches.</p>}
        {matching.length > MAX_SHOWN && (
          <p className="ui-muted">
            Use the filter to find the other {formatCount(matching.length - MAX_SHOWN)}.
          </p>
        )}
      </div>
    </>
  );
}
