/** Reads the disks of a virtual machine, in the short form of a file if they fit it. */
import { diskSlotOf } from '../../../domain/machines/disk-slots.ts';
import { canGrow, diskLuns, type DiskPlan } from '../../../domain/machines/virtual-disks.ts';
import type { Vm, VmDisk } from '../../../domain/records/virtual-machines.ts';
import { copiedDisk } from '../../../engine/manage/replica/record.ts';
import { nameIn, recordIn, type Source } from './source.ts';

/** What a disk has grown by is history. A disk that the file lacks starts with all of its data, in one file. */
const startSizeOf = ({ first }: Source, vm: Vm, disk: VmDisk): number => {
  const before = recordIn(first.vms, vm.id)?.disks.find((it) => diskSlotOf(it) === diskSlotOf(disk));
  return before?.type === disk.type && before.usedMB <= disk.sizeMB
    ? before.usedMB
    : copiedDisk(vm, disk, disk.lun).usedMB;
};

const planOf = (source: Source, vm: Vm, disk: VmDisk, i: number): DiskPlan => ({
  type: disk.type,
  ...(i > 0 && { name: disk.name, place: disk.place }),
  ...(canGrow(disk.type) && { usedMB: startSizeOf(source, vm, disk), growMBPerHour: disk.growMBh }),
  parent: nameIn(source.world.luns, disk.parent) ?? null,
});

export const readDisks = (source: Source, vm: Vm) => {
  const luns = vm.luns.map((lun) => source.world.luns[lun].name);
  const plans = vm.disks.map((disk, i) => planOf(source, vm, disk, i));
  const lunOf = ({ lun }: VmDisk) => source.world.luns[lun].name;
  const ofLuns = diskLuns({ luns, disks: plans });
  const files = vm.disks.slice(0, ofLuns.length).filter(({ type }) => type !== 'pass-through');
  const isShort =
    ofLuns.every((lun, i) => i < vm.disks.length && lunOf(vm.disks[i]) === lun) &&
    vm.disks.slice(ofLuns.length).every(({ type }) => type !== 'pass-through') &&
    files.every(({ sizeMB }) => sizeMB === files[0].sizeMB);
  const disks = vm.disks.map((disk, i) =>
    isShort && i < ofLuns.length ? plans[i] : { ...plans[i], lun: lunOf(disk), sizeMB: disk.sizeMB },
  );
  const sized = isShort ? files : vm.disks.slice(0, 1);
  return { luns, disks, diskMB: sized.reduce((sum, { sizeMB }) => sum + sizeMB, 0) || undefined };
};
