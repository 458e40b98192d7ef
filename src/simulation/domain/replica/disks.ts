/** Compares the disks of a virtual machine with those of its other copy. */
import { diskSlotOf } from '../machines/disk-slots.ts';
import type { VmDisk } from '../records/virtual-machines.ts';
import type { Replica } from './replica.ts';

type Disk = Readonly<VmDisk>;
type Disks = { disks: readonly Disk[] };

/** Returns the disk of the other copy in the same slot, if any. */
export const twinOf = <D extends Disk>({ disks }: { disks: readonly D[] }, disk: Disk): D | undefined =>
  disks.find((other) => diskSlotOf(other) === diskSlotOf(disk));

export const replicatedDisks = (vm: Disks, copy: Disks) => vm.disks.filter((disk) => twinOf(copy, disk));

/** R-1810: the disks that were expanded without their replica. */
export const outgrownDisks = (vm: Disks, copy: Disks) =>
  vm.disks.filter((disk) => disk.sizeMB > (twinOf(copy, disk)?.sizeMB ?? Infinity));

/** R-1802: whether a replica that is still being updated lacks a disk of its virtual machine. */
export const lacksDisks = (
  vm: Disks & { replica?: (Pick<Replica, 'mode' | 'removedAt'> & { machine: Disks }) | undefined },
): boolean =>
  vm.replica?.mode === 'Primary' &&
  !vm.replica.removedAt &&
  replicatedDisks(vm, vm.replica.machine).length < vm.disks.length;
