/** The dialog that kills a node. The forecast is shown beside the button, and there is no further confirmation. */
import { useState } from 'react';
import { useRunAction } from '../../api-hooks/run-action.tsx';
import { FAULT_CATALOGUE } from '../../../simulation/domain/faults.ts';
import { FAULT_FORM_LABELS } from '../../../simulation/domain/faults/form-labels.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useHostRows, useReadOnly } from '../../store/selectors/rows.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { ActiveFaults } from './active-faults.tsx';
import { Consequences, isOff, KillChoice } from './kill-choice.tsx';
import './kill-dialog.css';

type FaultDialogProps = {
  /** The host to kill; null lets the user choose. */
  host: HostId | null;
  open: boolean;
  onClose: () => void;
};

export function FaultDialog({ host, open, onClose }: FaultDialogProps) {
  return open ? <OpenDialog host={host} onClose={onClose} /> : null;
}

function OpenDialog({ host, onClose }: Omit<FaultDialogProps, 'open'>) {
  const hosts = useHostRows();
  const paused = useDatacenter((state) => state.transport.mode === 'paused');
  const readOnly = useReadOnly();
  const runAction = useRunAction();
  const [sending, setSending] = useState(false);
  const kill = async (target: HostId) => {
    // The buttons stay enabled while sending, because a disabled button would lose the focus.
    if (sending) return;
    setSending(true);
    const accepted = await runAction('injectFault', { fault: { kind: 'nodePowerLoss', host: target } });
    setSending(false);
    if (accepted) onClose();
  };
  const only = hosts.find(({ id }) => id === host);
  const isBlocked = readOnly !== undefined;
  const { inject } = FAULT_CATALOGUE.nodePowerLoss;
  const summary = FAULT_FORM_LABELS.nodePowerLoss.summary;
  return (
    <Dialog
      title={only ? `Kill node ${only.name}` : inject}
      topic="Break something"
      open
      height={32}
      wide
      onClose={onClose}
      description={host === null ? `${summary} Choose a node.` : summary}
      buttons={
        <>
          {/* Without `autoFocus`, Enter would heal the first active fault. */}
          <Button autoFocus={only !== undefined} onClick={onClose}>
            {only ? 'Cancel' : 'Close'}
          </Button>
          {only && (
            <Button
              look="danger"
              icon="bolt"
              disabled={isBlocked || isOff(only)}
              onClick={() => void kill(only.id)}
            >
              Kill {only.name}
            </Button>
          )}
        </>
      }
    >
      {readOnly !== undefined && <p role="status">This window is read-only: {readOnly}</p>}
      {paused && (
        <p className="ui-muted">The simulation is paused. Resume it (Ctrl+Space) to see what happens.</p>
      )}
      {only ? (
        <Consequences isAlone host={only} />
      ) : (
        <ul className="kill-choices" aria-label="Nodes" aria-busy={sending}>
          {hosts.map((one) => (
            <KillChoice key={one.id} host={one} disabled={isBlocked} onKill={() => void kill(one.id)} />
          ))}
        </ul>
      )}
      <ActiveFaults disabled={readOnly !== undefined} />
    </Dialog>
  );
}
