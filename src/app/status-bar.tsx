import { useState } from 'react';
import { useAll, useDatacenter } from '../store/hooks.tsx';
import { useClusterHealth, useDerived } from '../store/rows.ts';
import { stableValue } from '../store/stable-rows.ts';
import { availableIn } from '../store/never-started.ts';
import { availableText } from '../store/vm-rows.ts';
import { formatQuantity } from '../format/format.ts';
import { later } from '../ui/later.tsx';
import { LinkButton } from '../ui/link-button.tsx';
import { Part } from '../ui/part.tsx';
import { StatusBadge, type Status } from '../ui/status-badge.tsx';
import { ClockBar } from './clock-bar.tsx';
import { clusterNotes } from './cluster-notes.ts';
import type { Opened } from './dialogs.tsx';
import '../ui/explained.css';
import './status-bar.css';

const StatusLines = later(async () => (await import('./status-lines.tsx')).StatusLines);
const TimeStrip = later(async () => (await import('../features/time/time-strip.tsx')).TimeStrip);

const machinesNote = stableValue((state): { status: Status; text: string } => {
  const count = availableIn(state);
  const text = availableText(count, ' virtual machines');
  if (count.failed + count.frozen > 0) return { status: 'error', text };
  // A virtual machine that was stopped on purpose needs no color.
  return { status: count.serving < count.vms && count.migrating > 0 ? 'busy' : 'ok', text };
});

const isStrip = (target: EventTarget, state = ''): boolean =>
  (target as Element).matches(`[role=slider]${state}`);

/**
 * The bottom of the window: the clock with its controls, the time strip, and a summary of the datacenter. The pointer or the
 * keyboard on the strip opens the bar, and it stays open until they leave the bar.
 */
export function StatusBar({ onOpen }: { onOpen: (dialog: Opened) => void }) {
  const [isPointedAt, setPointedAt] = useState(false);
  const [isFocused, setFocused] = useState(false);
  const isPast = useDatacenter(({ past }) => past !== null);
  const isOpen = isPast || isPointedAt || isFocused;
  return (
    <footer className="app-bottom" aria-label="Status">
      <Part name="The notices" look="line" loading={null}>
        <StatusLines />
      </Part>
      <div
        className={isOpen ? 'app-bar app-bar-open' : 'app-bar'}
        role="presentation"
        data-floating={(isOpen && !isPast) || undefined}
        onPointerMove={({ target }) => isStrip(target) && setPointedAt(true)}
        onPointerLeave={() => {
          setPointedAt(false);
          setFocused(false);
        }}
        onKeyDown={({ target, key }) => isStrip(target) && setFocused(key !== 'Escape')}
        onFocus={({ target }) => isStrip(target, ':focus-visible') && setFocused(true)}
        onBlur={({ currentTarget, relatedTarget }) =>
          !currentTarget.contains(relatedTarget) && setFocused(false)
        }
      >
        <Part name="The clock" look="line">
          <ClockBar />
        </Part>
        <Part name="The time strip" look="line" loading={null}>
          <TimeStrip
            isOpen={isOpen}
            onContinue={() => onOpen({ kind: 'continue' })}
            onCompare={(branch) => onOpen({ kind: 'compare', branch })}
            onBranches={() => onOpen({ kind: 'branches' })}
          />
        </Part>
        <Part name="The status bar" look="line">
          <Summary onFaults={() => onOpen({ kind: 'faults' })} />
        </Part>
      </div>
    </footer>
  );
}

function Summary({ onFaults }: { onFaults: () => void }) {
  const faults = useAll('faults').length;
  const veiled = useDatacenter((state) => state.veiled);
  const clusters = useClusterHealth();
  return (
    <div className="app-summary">
      <div className="app-clusters ui-if-room">
        {clusterNotes(clusters).map(({ id, status, text }) => (
          <span key={id} data-word="quorum">
            <StatusBadge status={status} text={text} />
          </span>
        ))}
      </div>
      <LinkButton onClick={onFaults}>
        {veiled
          ? 'Faults are hidden'
          : faults === 0
            ? 'No active faults'
            : formatQuantity(faults, 'active fault')}
      </LinkButton>
      <StatusBadge {...useDerived(machinesNote)} />
    </div>
  );
}
