import { diskName, diskSlotOf } from '../../../../simulation/domain/machines/disk-slots.ts';
import { allFilesMB } from '../../../../simulation/domain/storage/file-sizes.ts';
import type { Vm, VmDisk } from '../../../../simulation/domain/records/virtual-machines.ts';
import { canGrow, DISK_TYPES } from '../../../../simulation/domain/machines/virtual-disks.ts';
import { useDatacenter, useNameOf, useNow } from '../../../store/hooks.tsx';
import { formatMB } from '../../../../lib/format/format.ts';
import { PlainTable } from '../../../ui/controls/plain-table.tsx';

const WORK = { convert: 'Converting', expand: 'Expanding' } as const;

const stateOf = (vm: Vm, disk: VmDisk): string => {
  const work = vm.fileWork;
  if (work?.kind !== 'convert' && work?.kind !== 'expand') return '';
  return work.disk === diskName(vm, disk) ? WORK[work.kind] : '';
};

const writtenOf = ({ type, sizeMB }: VmDisk, filesMB: number): string =>
  canGrow(type) ? formatMB(Math.floor(Math.min(sizeMB, filesMB))) : 'Full size';

type Line = { disk: VmDisk; state: string; written: string };

/** Lists the disks as in the hardware configuration, each with its bus, channel and position. */
export function VmDisks({ vm }: { vm: Vm }) {
  const nameOf = useNameOf();
  const now = useNow();
  const luns = useDatacenter(({ tables }) => tables.luns);
  const lines = vm.disks.map((disk, i): Line => {
    const filesMB = allFilesMB(vm, i, luns.get(disk.lun), now);
    return { disk, state: stateOf(vm, disk), written: writtenOf(disk, filesMB) };
  });
  const coming = vm.fileWork?.kind === 'create' ? vm.fileWork.adds : null;
  if (coming !== null) lines.push({ disk: coming, state: 'Creating', written: '–' });
  return (
    <PlainTable
      title={`Disks of ${vm.name}`}
      rows={lines}
      rowId={({ disk }) => diskSlotOf(disk)}
      columns={[
        { title: 'Disk', cell: ({ disk }) => diskName(vm, disk) },
        { title: 'Channel', cell: ({ disk }) => diskSlotOf(disk) },
        { title: 'Type', cell: ({ disk }) => DISK_TYPES[disk.type] },
        { title: 'Size', numeric: true, cell: ({ disk }) => formatMB(disk.sizeMB) },
        { title: 'File size', numeric: true, cell: ({ written }) => written },
        { title: 'LUN', cell: ({ disk }) => nameOf(disk.lun) },
        { title: 'State', cell: ({ state }) => state },
      ]}
    />
  );
}
