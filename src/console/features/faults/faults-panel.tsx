/** A dialog that lists the active faults, with buttons that heal one or all of them. */
import { useState } from 'react';
import { useRunAction } from '../../api-hooks/run-action.tsx';
import { useAll } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { formatQuantity } from '../../../lib/format/format.ts';
import { ActiveFaults } from './active-faults.tsx';

type FaultsPanelProps = { onInject: () => void; onClose: () => void };

export function FaultsPanel({ onInject, onClose }: FaultsPanelProps) {
  const count = useAll('faults').length;
  const readOnly = useReadOnly();
  const runAction = useRunAction();
  const [healed, setHealed] = useState(0);
  const healAll = async () => {
    if (await runAction('healEverything', {})) setHealed(count);
  };
  const isReadOnly = readOnly !== undefined;
  return (
    <Dialog
      title="Active faults"
      open
      wide
      onClose={onClose}
      buttons={
        <>
          <Button onClick={onClose}>Close</Button>
          {count > 0 && (
            <>
              <Button icon="bolt" disabled={isReadOnly} onClick={onInject}>
                Inject a fault…
              </Button>
              <Button look="primary" disabled={isReadOnly} onClick={() => void healAll()}>
                Heal everything
              </Button>
            </>
          )}
        </>
      }
    >
      {isReadOnly && <p role="status">This window is read-only: {readOnly}</p>}
      {healed > 0 && <p role="status">{formatQuantity(healed, 'fault')} healed.</p>}
      {count === 0 && (
        <EmptyState
          icon="heart"
          title="No active faults"
          action={isReadOnly ? undefined : { label: 'Inject a fault…', run: onInject }}
        >
          A fault that you inject is listed here until you heal it.
        </EmptyState>
      )}
      <ActiveFaults disabled={isReadOnly} />
    </Dialog>
  );
}
