import { useRunAction } from '../../api-hooks/run-action.tsx';
import { faultSubject } from '../../../simulation/domain/outages/event-text.ts';
import { FAULT_CATALOGUE } from '../../../simulation/domain/faults.ts';
import { useClockText } from '../../store/clock.ts';
import { useAll, useNameOf } from '../../store/hooks.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { formatQuantity } from '../../../lib/format/format.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import { isDisaster } from '../../../simulation/domain/faults/disaster-faults.ts';
import type { ActiveFault } from '../../../simulation/domain/records/management.ts';
import { RECOVERY_LABELS, recoveryJobOf } from '../../view-models/disaster/recovery-entries.ts';
import './active-faults.css';

/** No repair ends a disaster. */
function RecoveryButton({ active, disabled }: { active: ActiveFault; disabled: boolean }) {
  const [runAction, job] = [useRunAction(), recoveryJobOf(active)];
  return job ? (
    <Button disabled={disabled} onClick={() => void runAction(job, {})}>
      {RECOVERY_LABELS[job]}
    </Button>
  ) : (
    <span className="ui-muted">Recovering</span>
  );
}

/** Lists the active faults, each with a button that heals it. Renders nothing if there are none. */
export function ActiveFaults({ disabled }: { disabled: boolean }) {
  const faults = useAll('faults');
  const nameOf = useNameOf();
  const clock = useClockText();
  const runAction = useRunAction();
  if (faults.length === 0) return null;
  return (
    <section className="active-faults" aria-label="Active faults">
      <h3>{formatQuantity(faults.length, 'active fault')}</h3>
      <ul>
        {faults.map((active) => {
          const { id, fault, since } = active;
          const { label, heal } = FAULT_CATALOGUE[fault.kind];
          const subject = faultSubject(fault, nameOf);
          return (
            <li key={id}>
              <Icon name="bolt" />
              <span>
                {label}: <strong>{subject}</strong> <span className="ui-muted">since {clock(since)}</span>
              </span>
              {isDisaster(fault) ? (
                <RecoveryButton {...{ active, disabled }} />
              ) : (
                <Button disabled={disabled} onClick={() => void runAction('healFault', { fault: id })}>
                  {heal}: {subject}
                </Button>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
