/** The status of a virtual machine in a list. */
import { useDatacenter } from '../store/hooks.tsx';
import { vmCondition } from '../store/selectors/vms/vm-condition.ts';
import type { VmRow } from '../store/selectors/vms/vm-rows.ts';
import { Bar } from '../ui/controls/bar.tsx';
import { StatusBadge } from '../ui/controls/status-badge.tsx';
import { restingStatus, isResting, listedStatus } from '../view-models/vm-status-appearance.ts';
import { AlertShape } from './alert-shape.tsx';

export function VmStatusCell({ row }: { row: VmRow }) {
  const condition = useDatacenter((state) => {
    const vm = state.tables.vms.get(row.id);
    return vm ? vmCondition(vm, state) : 'stopped';
  });
  // Only the few rows that are changing subscribe to the clock.
  return isResting(row, condition) && !(condition === 'failed' && row.status === 'Running') ? (
    <>
      <StatusBadge {...restingStatus(row, condition)} />
      <AlertShape id={row.id} shown={restingStatus(row, condition).status} />
    </>
  ) : (
    <Changing row={row} />
  );
}

function Changing({ row }: { row: VmRow }) {
  const state = useDatacenter((all) => all);
  const { status, text, fraction } = listedStatus(row, state);
  return (
    <>
      <StatusBadge status={status} text={text} />
      {fraction !== undefined && <Bar tone="busy" fraction={fraction} />}
      <AlertShape id={row.id} shown={status} />
    </>
  );
}
