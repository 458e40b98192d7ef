/** The button for the next step of an upgrade that has begun, while no job is working on it. */
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { requestForm } from '../../store/window/requested-form.ts';
import { Button } from '../../ui/controls/button.tsx';

/** In a drill, the button would give away the solution. */
const waitingIn = ({ tables, isRedacted }: DatacenterState) =>
  isRedacted
    ? undefined
    : [...tables.clusters.values()].find(
        ({ mixedSince, poolOs, updateRun }) => (mixedSince ?? poolOs) !== undefined && !updateRun,
      );

/** Returns the first cluster whose upgrade waits for an administrator. */
export const useWaitingUpgrade = () => useDatacenter((state) => waitingIn(state)?.id);

export function UpgradeStep() {
  const [on, readOnly] = [useWaitingUpgrade(), useReadOnly()];
  return (
    on && (
      <Button
        disabled={readOnly !== undefined}
        title={readOnly}
        onClick={() => requestForm({ command: 'upgradeCluster', on })}
      >
        Continue the upgrade…
      </Button>
    )
  );
}
