/** The first choice in the Migrate dialog for one virtual machine: another node, LUN or host. */
import { useEffect, useId, useRef } from 'react';
import type { VmId } from '../../../../simulation/domain/ids.ts';
import { useDatacenter } from '../../../store/hooks.tsx';
import './move-dialog.css';

export type MigrationScope = 'node' | 'lun' | 'host';

const SCOPES: readonly [MigrationScope, string][] = [
  ['node', 'Another node'],
  ['lun', 'Another LUN'],
  ['host', 'A single host or another cluster'],
];

type MoveScopeProps = {
  vm: VmId;
  scope: MigrationScope;
  /** Whether to take the focus. A choice replaces the dialog, so the new one must restore it. */
  hasFocus: boolean;
  onChoose: (scope: MigrationScope) => void;
};

export function MoveScope({ vm, scope, hasFocus, onChoose }: MoveScopeProps) {
  const name = useId();
  const isClustered = useDatacenter(({ tables }) => Boolean(tables.vms.get(vm)?.group));
  const checked = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // Waits a frame, because the replaced dialog first returns the focus to its opener.
    const frame = requestAnimationFrame(() => hasFocus && checked.current?.focus());
    return () => cancelAnimationFrame(frame);
  }, [hasFocus]);
  return (
    <div role="radiogroup" aria-labelledby={name} className="vm-scopes">
      <span id={name}>Move to</span>
      {SCOPES.filter(([one]) => one !== 'node' || isClustered || scope === one).map(([one, label]) => (
        <label key={one} className="vm-target">
          <input
            type="radio"
            name={name}
            checked={one === scope}
            ref={one === scope ? checked : null}
            onChange={() => onChoose(one)}
          />
          {label}
        </label>
      ))}
    </div>
  );
}
