import { useState } from 'react';
import { useRunAction } from '../../api-hooks/run-action.tsx';
import { ViewScript } from '../../api-hooks/view-script.tsx';
import type { ClusterId } from '../../../simulation/domain/ids.ts';
import {
  AUTOMATION_LABELS,
  AUTOMATIONS,
  isTipOpen,
  type ProAutomation,
  type ProTip,
} from '../../../simulation/domain/load/pro.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { useEntity } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { StatusBadge, type Status } from '../../ui/controls/status-badge.tsx';
import './pro.css';

const MAX_SHOWN = 30;

const choiceOf = ({ kind, vm, host, array }: ProTip) => ({ tip: kind, vm, host, array });

/** Keeps each tip at its position while the dialog is open, so that a click never lands on another tip's button. */
const useSteadyOrder = (tips: readonly ProTip[]): ProTip[] => {
  const [seen, setSeen] = useState<readonly string[]>([]);
  const added = tips.filter((tip) => isTipOpen(tip) && !seen.includes(tip.id)).map(({ id }) => id);
  if (added.length > 0) setSeen([...seen, ...added]);
  const byId = new Map(tips.map((tip) => [tip.id, tip]));
  return seen.flatMap((id) => byId.get(id) ?? []);
};

export function ProDialog({ tips, onClose }: { tips: readonly ProTip[]; onClose: () => void }) {
  const all = useSteadyOrder(tips);
  const shown = all.slice(0, MAX_SHOWN);
  const clusters = [...new Set(shown.flatMap(({ cluster }) => cluster ?? []))];
  const possible = shown.filter((tip) => isTipOpen(tip) && tip.remedy !== null);
  return (
    <Dialog
      title="PRO tips"
      word="proTip"
      open
      wide
      onClose={onClose}
      description="Virtual Machine Manager checks the load every minute, and recommends what to do about a condition that lasts."
      buttons={<Button onClick={onClose}>Close</Button>}
    >
      {shown.length === 0 && <EmptyState title="No PRO tips">All conditions have ended.</EmptyState>}
      {shown.map((tip) => (
        <Tip key={tip.id} tip={tip} />
      ))}
      {all.length > shown.length && <p>And {formatQuantity(all.length - shown.length, 'more tip')}.</p>}
      {clusters.map((id) => (
        <Automation key={id} id={id} />
      ))}
      {possible.length > 0 && (
        <ViewScript orders={() => possible.map((tip) => ({ name: 'implementTip', args: choiceOf(tip) }))} />
      )}
    </Dialog>
  );
}

const TIP_STATUSES: Record<ProTip['state'], Status> = {
  Active: 'warning',
  Running: 'busy',
  Failed: 'error',
  Resolved: 'good',
  Dismissed: 'idle',
  Closed: 'idle',
};

function Tip({ tip }: { tip: ProTip }) {
  const runAction = useRunAction();
  const readOnly = useReadOnly();
  const { state, severity, text, reason, advice, remedy, error } = tip;
  const canAct = (state === 'Active' || state === 'Failed') && readOnly === undefined;
  // Uses `aria-disabled` and stays mounted, so that the button keeps the focus.
  const button = (name: 'implementTip' | 'dismissTip', label: string) => (
    <Button
      look={name === 'implementTip' && canAct ? 'primary' : 'plain'}
      aria-disabled={!canAct}
      onClick={() => canAct && void runAction(name, choiceOf(tip))}
    >
      {label}
    </Button>
  );
  return (
    <section className="pro-tip" aria-label={text}>
      <div>
        <h3>{text}</h3>
        <p className="ui-muted">{reason}</p>
        <p>{advice}</p>
        {error !== null && <p role="alert">The last attempt failed: {error}.</p>}
      </div>
      <div className="pro-actions">
        <span role="status">
          <StatusBadge status={TIP_STATUSES[state]} text={state === 'Active' ? severity : state} />
        </span>
        {remedy !== null && button('implementTip', 'Implement')}
        {button('dismissTip', 'Dismiss')}
      </div>
    </section>
  );
}

function Automation({ id }: { id: ClusterId }) {
  const runAction = useRunAction();
  const readOnly = useReadOnly();
  const cluster = useEntity('clusters', id);
  if (!cluster) return null;
  return (
    <label className="pro-automation">
      Implement automatically in {cluster.name}
      <select
        value={cluster.proAutomation}
        disabled={readOnly !== undefined}
        onChange={(event) => {
          // The choice takes effect immediately, so the dialog must not count it as unsaved input.
          event.stopPropagation();
          void runAction('configurePro', { cluster: id, automatic: event.target.value as ProAutomation });
        }}
      >
        {AUTOMATIONS.map((one) => (
          <option key={one} value={one}>
            {AUTOMATION_LABELS[one]}
          </option>
        ))}
      </select>
    </label>
  );
}
