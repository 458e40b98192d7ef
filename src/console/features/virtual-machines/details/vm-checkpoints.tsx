import { checkpointMB, fileMB } from '../../../../simulation/domain/storage/file-sizes.ts';
import type { Checkpoint, Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { useClockText } from '../../../store/clock.ts';
import { useDatacenter, useNow } from '../../../store/hooks.tsx';
import { explained } from '../../../ui/text/explained.tsx';
import { formatMB } from '../../../../lib/format/format.ts';
import { PlainTable } from '../../../ui/controls/plain-table.tsx';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { versionOf } from '../../../store/selectors/vms/vm-version.ts';

/** Flattens the checkpoint tree depth-first, with each depth. Deleted checkpoints stay in it until they are merged. */
const inOrder = (
  all: readonly Checkpoint[],
  under: number | null = null,
  depth = 0,
): [Checkpoint, number][] =>
  all
    .filter(({ parent }) => parent === under)
    .flatMap((it): [Checkpoint, number][] => [[it, depth], ...inOrder(all, it.number, depth + 1)]);

/** Lists the checkpoints of a virtual machine, and the space that they take. */
export function VmCheckpoints({ vm }: { vm: Vm }) {
  const clock = useClockText();
  const now = useNow();
  const luns = useDatacenter(({ tables }) => tables.luns);
  const mergesLive = useDatacenter(({ tables }) => can(versionOf(vm, tables), 'liveMerge'));
  if (vm.checkpoints.length === 0) return null;
  const written = vm.disks.map((disk) => fileMB(disk, luns.get(disk.lun), now));
  const stateOf = ({ number, deleted }: Checkpoint) => {
    const work = vm.fileWork;
    if (work && 'number' in work && work.number === number)
      return work.kind === 'merge' ? 'Merging' : 'Taking checkpoint';
    if (deleted)
      return mergesLive
        ? 'Deleted: waiting to be merged'
        : 'Deleted: will be merged when the virtual machine is off';
    return vm.checkpoint === number ? 'Current' : '';
  };
  return (
    <PlainTable
      title={`Checkpoints of ${vm.name}`}
      rows={inOrder(vm.checkpoints)}
      rowId={([{ number }]) => String(number)}
      columns={[
        {
          title: 'Checkpoint',
          word: 'checkpoint',
          cell: ([{ name, description }, depth]) => (
            <span title={description || undefined}>{'\u00a0\u00a0'.repeat(depth) + name}</span>
          ),
        },
        { title: 'Taken', cell: ([{ at }]) => clock(at) },
        { title: 'Contains', cell: ([{ memory }]) => (memory ? 'Disks and memory' : 'Disks') },
        { title: 'Size', numeric: true, cell: ([it]) => formatMB(Math.floor(checkpointMB(vm, it, written))) },
        { title: 'State', cell: ([it]) => explained(it.deleted ? 'merge' : undefined, stateOf(it)) },
      ]}
    />
  );
}
