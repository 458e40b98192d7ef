/** What the dialogs of a rolling update and upgrade have in common. */
import type { JobImpact } from '../../../../simulation/domain/hosts/job-figures.ts';
import type { PlannedChange } from '../../../../simulation/domain/hosts/upgrades.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { useDatacenter, useNameOf } from '../../../store/hooks.tsx';
import { requestForm } from '../../../store/window/requested-form.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';

const MAX_NAMES = 4;

/** A drill hides the rehearsal, and so its plan. */
export function PlanButtons({ change, onClose }: { change: PlannedChange; onClose: () => void }) {
  const isRedacted = useDatacenter((state) => state.isRedacted);
  return (
    <>
      {!isRedacted && (
        <Button onClick={() => requestForm({ command: 'changePlan', change })}>Change plan…</Button>
      )}
      <Button onClick={onClose}>Cancel</Button>
    </>
  );
}

export function StayDown({ outages }: Pick<JobImpact, 'outages'>) {
  const nameOf = useNameOf();
  const names = outages.flatMap(({ vm, isOpen }) => (isOpen ? nameOf(vm) : []));
  return (
    names.length > 0 && <StatusBadge status="warning" text={`${listed(names, MAX_NAMES)} will stay down.`} />
  );
}
