/** The status of a virtual machine in a list. */
import { useDatacenter } from '../store/hooks.tsx';
import { vmCondition } from '../store/vm-condition.ts';
import type { VmRow } from '../store/vm-rows.ts';
import { Bar } from '../ui/controls/bar.tsx';
import { StatusBadge } from '../ui/controls/status-badge.tsx';
import { restingStatus, isResting, statusLook } from '../explain/vm-status-look.ts';

export function VmStatusCell({ row }: { row: VmRow }) {
  const condition = useDatacenter((state) => {
    const vm = state.tables.vms.get(row.id);
    return vm ? vmCondition(vm, state) : 'stopped';
  });
  // Only the few rows that are changing follow the clock.
  return isResting(row, condition) ? (
    <StatusBadge {...restingStatus(row, condition)} />
  ) : (
    <Changing row={row} />
  );
}

function Changing({ row }: { row: VmRow }) {
  const { status, text, fraction } = statusLook(
    row,
    useDatacenter((all) => all),
  );
  return (
    <>
      <StatusBadge status={status} text={text} />
      {fraction !== undefined && <Bar tone="busy" fraction={fraction} />}
    </>
  );
}
