/**
 * The space that the files of a virtual machine take on its LUNs at an instant, and the part that belongs to a
 * checkpoint.
 */
import type { Lun } from '../records/hardware.ts';
import type { Checkpoint, Vm, VmDisk } from '../records/virtual-machines.ts';
import { HOUR, type SimMs } from '../units.ts';
import { sum } from '../../../lib/format/numbers.ts';

/** The growth of the LUN that holds a disk. The disk's `usedMB` is as of the LUN's last check. */
type Growth = Pick<Lun, 'growth'> | undefined;

/** Returns the size of the file that the guest writes to now: the disk itself or, with a checkpoint, the newest .avhd. */
export const fileMB = ({ usedMB, rateMBh, sizeMB }: VmDisk, lun: Growth, now: SimMs): number =>
  rateMBh > 0 && lun?.growth ? Math.min(sizeMB, usedMB + (rateMBh * (now - lun.growth.at)) / HOUR) : usedMB;

type VmFiles = { disks: readonly VmDisk[]; checkpoints: readonly { files: readonly number[] }[] };

/** Returns the size of all files of the disk at `index`, including those of checkpoints. */
export const allFilesMB = (vm: VmFiles, index: number, lun: Growth, now: SimMs): number =>
  vm.checkpoints.reduce((sum, { files }) => sum + (files[index] ?? 0), fileMB(vm.disks[index], lun, now));

/**
 * Returns the space that a checkpoint adds: the saved memory, and the differencing disks that began with it. The
 * `files` of the first checkpoint are the disks of the machine, which exist anyway, so each checkpoint counts the files
 * of its children instead.
 */
export const checkpointMB = (
  { checkpoints, checkpoint }: Pick<Vm, 'checkpoints' | 'checkpoint'>,
  { number, memory }: Checkpoint,
  written: readonly number[],
): number =>
  (memory?.ramMB ?? 0) +
  (checkpoint === number ? sum(written) : 0) +
  sum(checkpoints.filter(({ parent }) => parent === number).map(({ files }) => sum(files)));
