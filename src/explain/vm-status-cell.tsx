/** The status of a virtual machine in a list: shape, word and, while it is on its way, the bar to "available". */
import { useDatacenter } from '../store/hooks.tsx';
import type { VmRow } from '../store/vm-rows.ts';
import { Bar } from '../ui/bar.tsx';
import { StatusBadge, type Status } from '../ui/status-badge.tsx';
import { recoveryOf } from './recovery.ts';

const SHAPES: Partial<Record<VmRow['status'], Status>> = {
  Running: 'running',
  Stopped: 'stopped',
  Failed: 'error',
  'Saved State': 'saved',
  Paused: 'paused',
  'Paused-Critical': 'error',
  'Host Not Responding': 'error',
  Unmonitored: 'warning',
};

/** The words of VMM would leave no room for the bar. */
const SHORTER: Partial<Record<VmRow['status'], string>> = {
  'Under Migration': 'Migrating',
  'Under Creation': 'Creating',
};

export const statusText = (status: VmRow['status']): string => SHORTER[status] ?? status;

export function VmStatusCell({ row }: { row: VmRow }) {
  // Only the few rows that are changing follow the clock.
  const isSteady = !row.failed && row.activity === '';
  return isSteady ? (
    <StatusBadge status={SHAPES[row.status] ?? 'busy'} text={statusText(row.status)} />
  ) : (
    <Changing row={row} />
  );
}

function Changing({ row: { id, status, failed, progress } }: { row: VmRow }) {
  const state = useDatacenter((all) => all);
  const vm = state.tables.vms.get(id);
  const recovery = vm && recoveryOf(vm, state, state.at);
  if (recovery && recovery.word !== 'Down')
    return (
      <>
        <StatusBadge status="busy" text={status === 'Under Migration' ? statusText(status) : recovery.word} />
        <Bar tone="busy" fraction={recovery.fraction} />
      </>
    );
  return (
    <>
      <StatusBadge status={failed ? 'error' : (SHAPES[status] ?? 'busy')} text={statusText(status)} />
      {progress !== null && <Bar tone="busy" fraction={progress / 100} />}
    </>
  );
}
