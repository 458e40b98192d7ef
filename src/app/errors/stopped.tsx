/** The banner after an internal error. The console behind it shows the datacenter just before the error, read-only. */
import { counted } from '../../simulation/domain/text/listed.ts';
import type { BeforeError, Crash } from '../../simulation/protocol/messages.ts';
import { useClockText } from '../../console/store/clock.ts';
import { Button } from '../../console/ui/controls/button.tsx';
import { StatusBadge } from '../../console/ui/controls/status-badge.tsx';
import type { OpenedDialog } from '../parts.tsx';
import { StepsToReproduce } from './steps-to-reproduce.tsx';
import { useHistoryActions } from '../window/use-history-actions.ts';
import './stopped.css';

type StoppedProps = {
  crash: Crash;
  before: BeforeError;
  onSave: () => void;
  onOpen: (dialog: OpenedDialog) => void;
};

export function Stopped({ crash, before: { at, lost, canUndo }, onSave, onOpen }: StoppedProps) {
  const clock = useClockText();
  const { undo } = useHistoryActions();
  return (
    <section className="app-stopped" aria-label="Internal error">
      <div role="alert">
        <h2>
          <StatusBadge status="error" text="The simulation stopped because of an internal error" />
        </h2>
        <p>
          This is a bug in Failover Lab, not your mistake. The console is read-only and shows {clock(at)},
          just before the error.
          {lost > 0 && ` ${counted(lost, 'action')} after that ${lost === 1 ? 'was' : 'were'} left out.`}
        </p>
      </div>
      <div className="app-broken-buttons">
        {canUndo && (
          <Button look="primary" onClick={undo.run}>
            Go back to before the last action
          </Button>
        )}
        <Button onClick={onSave}>Save…</Button>
        <Button onClick={() => onOpen({ kind: 'open' })}>Open another datacenter…</Button>
        <Button onClick={() => onOpen({ kind: 'start-again' })}>Start over…</Button>
      </div>
      <details>
        <summary>{crash.reproduction ? 'Details and steps to reproduce' : 'Details'}</summary>
        <pre>{crash.message}</pre>
        <StepsToReproduce crash={crash} />
      </details>
    </section>
  );
}
