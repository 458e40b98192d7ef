/** Checks the disks of a virtual machine and what each type of disk needs from its LUN. */
import { diskName, DVD_SLOT, hasDiskSlot, diskSlotOf } from '../../domain/machines/disk-slots.ts';
import { counted } from '../../domain/text/listed.ts';
import { nameKey } from '../../domain/names.ts';
import { canGrow, diskLuns, hasListedDisks, layDisks } from '../../domain/machines/virtual-disks.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

type Vm = DatacenterFile['vms'][number];
type Disk = Vm['disks'][number];

const lunOfDisk = (vm: Vm, n: number): string =>
  (hasListedDisks(vm) ? undefined : diskLuns(vm).at(n)) ?? vm.disks[n].lun ?? vm.luns[0];

/** Why a disk cannot be pass-through: it needs a whole LUN. */
const passThrough = (vm: Vm, n: number, index: FileIndex): string | null => {
  const lun = lunOfDisk(vm, n);
  const other = index.users.get(lun)?.find((name) => name !== vm.name);
  if (other !== undefined) return `${other} also uses ${lun}, and a pass-through disk needs a whole LUN.`;
  const { mountedUnder, letter, kind } = index.luns.get(lun) ?? {};
  return mountedUnder || letter || (kind !== undefined && kind !== 'plain')
    ? `Hosts use ${lun} as a volume, with a drive letter, a mount point or a file system.`
    : null;
};

type Wrong = { field: string; reason: string; next: string };

/** Checks a disk that is listed after the first disks of the LUNs. */
const wrongWithOther = ({ sizeMB, lun, type }: Disk, vm: Vm): Wrong | null => {
  if (type === 'pass-through' && !(hasListedDisks(vm) && lun))
    return {
      field: 'type',
      reason: `${vm.name} has no LUN at this position in "luns", and a pass-through disk needs a whole LUN.`,
      next: 'Add a LUN to "luns", and list the disk at the same position in "disks".',
    };
  if (sizeMB === undefined)
    return {
      field: 'sizeMB',
      reason: 'The size of this disk is missing, and "diskMB" covers only the first disk of each LUN.',
      next: 'Add "sizeMB".',
    };
  const on = lun ?? vm.luns[0];
  if (!vm.luns.includes(on))
    return {
      field: 'lun',
      reason: `${lun} is not a LUN of ${vm.name}, so another node could own it.`,
      next: `Add ${lun} to the "luns" of this virtual machine, so that they are in the same group.`,
    };
  return type !== 'pass-through' &&
    vm.disks.some((it, n) => it.type === 'pass-through' && lunOfDisk(vm, n) === on)
    ? {
        field: 'lun',
        reason: `${lun} is used as a pass-through disk and cannot contain files.`,
        next: 'Choose another LUN.',
      }
    : null;
};

const wrongSystemDisk = ({ name, place }: Disk): Wrong | null =>
  name === undefined && place === undefined
    ? null
    : {
        field: name === undefined ? 'place' : 'name',
        reason:
          'The first disk is the system disk. It is named after its virtual machine and is always at IDE 0:0, or in generation 2 at SCSI 0:0.',
        next: 'Remove this field.',
      };

/** Finds disks of a virtual machine with the same name or place. The disks must be passed in order. */
const slotCheck = (vm: Vm): ((n: number) => Wrong | null) => {
  const all = layDisks(vm, () => 0);
  const slots = new Map([[DVD_SLOT, 'the DVD drive']]);
  const names = new Set<string>();
  return (n) => {
    const [slot, name] = [diskSlotOf(all[n]), diskName(vm, all[n])];
    const [by, known] = [slots.get(slot), names.has(nameKey(name))];
    if (by === undefined) slots.set(slot, name);
    names.add(nameKey(name));
    if (n === 0) return wrongSystemDisk(vm.disks[0]);
    if (!hasDiskSlot(vm, slot))
      return {
        field: 'place',
        reason: `${vm.name} is of generation 2, which has no IDE controller.`,
        next: 'Choose a place on SCSI.',
      };
    if (by !== undefined)
      return {
        field: 'place',
        reason: `${slot} is already used by ${by} of ${vm.name}.`,
        next: 'Choose another place.',
      };
    return known
      ? {
          field: 'name',
          reason: `${vm.name} has two disks with the name ${name}.`,
          next: 'Give each disk a different name.',
        }
      : null;
  };
};

const wrongWithLun = ({ sizeMB, lun }: Disk, vm: Vm, n: number): Wrong | null =>
  sizeMB === undefined && lun === undefined
    ? null
    : {
        field: sizeMB === undefined ? 'lun' : 'sizeMB',
        reason: `At this position, the disk belongs to ${diskLuns(vm)[n]} and gets its size from "diskMB".`,
        next: 'Remove this field, or list the disk after the first disk of each LUN.',
      };

const wrongWith = (disk: Disk, vm: Vm, n: number, index: FileIndex): Wrong | null => {
  const misplaced =
    n < diskLuns(vm).length && !hasListedDisks(vm) ? wrongWithLun(disk, vm, n) : wrongWithOther(disk, vm);
  if (misplaced !== null) return misplaced;
  const { type, parent, growMBPerHour, usedMB } = disk;
  if (type === 'pass-through') {
    const reason = passThrough(vm, n, index);
    if (reason !== null)
      return {
        field: 'type',
        reason,
        next: 'Use a LUN that nothing else uses and that is not the first one in "luns".',
      };
  }
  if (!canGrow(type) && (growMBPerHour > 0 || usedMB !== null))
    return {
      field: growMBPerHour > 0 ? 'growMBPerHour' : 'usedMB',
      reason: `A ${type} disk uses its full size from the start.`,
      next: 'Remove this field, or make the disk dynamic.',
    };
  if (type === 'differencing' && parent === null)
    return {
      field: 'parent',
      reason: 'A differencing disk needs a parent.',
      next: 'Enter the name of the LUN that contains the parent disk.',
    };
  if (type !== 'differencing' && parent !== null)
    return { field: 'parent', reason: `A ${type} disk has no parent.`, next: 'Remove this field.' };
  // A parent in another group could be owned by another node.
  return parent === null || vm.luns.includes(parent)
    ? null
    : {
        field: 'parent',
        reason: `${parent} is not a LUN of ${vm.name}, so another node could own it.`,
        next: `Add ${parent} to the "luns" of this virtual machine, so that they are in the same group.`,
      };
};

export const checkDisks = (vm: Vm, i: number, index: FileIndex, report: ReportProblem): void => {
  const { length } = diskLuns(vm);
  if (length === 0)
    return report(
      ['vms', i, 'disks', 0, 'type'],
      `${vm.luns[0]} must hold the configuration and saved state of ${vm.name}, and a pass-through disk cannot contain files.`,
      'List two LUNs in "luns": first one for the configuration, then the one to boot from.',
    );
  if (!hasListedDisks(vm) && vm.disks.length > 0 && vm.disks.length < length)
    return report(
      ['vms', i, 'disks'],
      `${vm.name} has ${counted(vm.disks.length, 'disk')} for ${length} LUNs.`,
      'List one disk for each LUN first, then any others. Or leave "disks" empty.',
    );
  const wrongSlot = slotCheck(vm);
  vm.disks.forEach((disk, n) => {
    const misplaced = wrongSlot(n);
    const wrong = wrongWith(disk, vm, n, index) ?? misplaced;
    if (wrong !== null) report(['vms', i, 'disks', n, wrong.field], wrong.reason, wrong.next);
  });
};
