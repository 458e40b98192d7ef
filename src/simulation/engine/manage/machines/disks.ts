/** "Edit disk": convert and expand virtual hard disks (R-626, R-1402). */
import {
  checkpointRefusalValues,
  diskName,
  diskNamed,
  expansionObstacle,
  diskSlotOf,
} from '../../../domain/machines/disk-slots.ts';
import type { LunId, VmId } from '../../../domain/ids.ts';
import type { VmDisk } from '../../../domain/records/virtual-machines.ts';
import { VERSIONS } from '../../../domain/versions/versions.ts';
import { convertedMB, DISK_TYPES, expansionMB } from '../../../domain/machines/virtual-disks.ts';
import { vmStatus } from '../../../domain/machines/vm-status.ts';
import { freeSpaceMB } from '../../hardware/lun-space.ts';
import { versionOn } from '../../hardware/version.ts';
import { startDiskConversion, startDiskExpansion } from '../../hyperv/disk-actions.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkFilesReached } from '../../checks/checkpoint-checks.ts';
import {
  accept,
  checkInOrder,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { checkNoticed, checkVmCommand } from '../../checks/vm-checks.ts';
import { versionOf } from '../../hyperv/vm-files.ts';

const checkOff = (world: ReadWorld, id: VmId): CheckResult => {
  const { phase, name } = world.vms[id];
  return phase.kind === 'off'
    ? checkNoticed(world, id)
    : refuse('disk-in-use', 'vm', { vm: name, state: vmStatus(phase) });
};

/** Checks that the disk exists and is not a pass-through disk. */
export const checkDiskIsFile = (world: ReadWorld, id: VmId, name: string): CheckResult => {
  const vm = world.vms[id];
  const disk = diskNamed(vm, name);
  const known = vm.disks.map((it) => diskName(vm, it)).join(', ');
  if (disk === undefined) return refuse('no-such-disk', 'disk', { vm: vm.name, disk: name, known });
  return disk.type === 'pass-through'
    ? refuse('lun-has-no-files', 'disk', { lun: world.luns[disk.lun].name })
    : null;
};

export const checkNoCheckpoints = (world: ReadWorld, id: VmId): CheckResult => {
  const { name: vm, checkpoints } = world.vms[id];
  const count = checkpoints.length;
  return count === 0
    ? null
    : refuse('disk-has-checkpoints', 'vm', checkpointRefusalValues(vm, count, versionOf(world, id)));
};

export const checkSpaceOnLun = (world: ReadWorld, lun: LunId, needMB: number): CheckResult => {
  const freeMB = freeSpaceMB(world, lun);
  return freeMB >= needMB
    ? null
    : refuse('no-space-for-disk', 'lun', {
        lun: world.luns[lun].name,
        needMB: Math.ceil(needMB),
        freeMB,
      });
};

export const checkFitsFile = (world: ReadWorld, vm: VmId, sizeMB: number, min: number): CheckResult => {
  const max = VERSIONS[versionOn(world, world.vms[vm].lastHost)].diskMB;
  return sizeMB >= min && sizeMB <= max
    ? null
    : refuse('amount-out-of-range', 'sizeMB', {
        what: 'The new size in MB',
        value: sizeMB,
        least: min,
        most: max,
      });
};

const checkCanExpand = (world: ReadWorld, id: VmId, name: string): CheckResult => {
  const vm = world.vms[id];
  const disk = diskNamed(vm, name);
  if (vm.phase.kind === 'off') return checkNoticed(world, id);
  if (disk === undefined) return null;
  const place = diskSlotOf(disk);
  const obstacle = expansionObstacle(vm, versionOf(world, id), place);
  return (
    obstacle &&
    refuse(obstacle, obstacle === 'disk-needs-scsi' ? 'disk' : 'vm', {
      vm: vm.name,
      place,
      change: 'expanded',
      state: vmStatus(vm.phase),
    })
  );
};

type Edit = { vm: VmId; name: string; isFree: (world: ReadWorld, id: VmId, name: string) => CheckResult };

/** Runs the checks that converting and expanding share, then `more`. */
const checks = (
  world: ReadWorld,
  { vm: id, name, isFree }: Edit,
  more: (disk: VmDisk, details: DiskDetails) => CheckResult,
) =>
  checkVmCommand(
    world,
    id,
    () => isFree(world, id, name),
    () => checkDiskIsFile(world, id, name),
    () => checkNoCheckpoints(world, id),
    () => checkFilesReached(world, id),
    () => {
      const vm = world.vms[id];
      const disk = diskNamed(vm, name)!;
      return more(disk, { vm: vm.name, disk: diskName(vm, disk) });
    },
  );
type DiskDetails = { vm: string; disk: string };

export const convertDisk: CommandRule<'convertDisk'> = (ctx, { vm, disk: name, type }) => {
  const { world } = ctx;
  const refusal = checks(world, { vm, name, isFree: checkOff }, (disk, details) =>
    disk.type === type
      ? refuse('disk-same-type', 'type', { ...details, type })
      : checkSpaceOnLun(world, disk.lun, convertedMB(disk, type)),
  );
  if (refusal) return refusal;
  const disk = diskName(world.vms[vm], diskNamed(world.vms[vm], name)!);
  const subject = `${disk} of ${world.vms[vm].name} to ${DISK_TYPES[type].toLowerCase()}`;
  const { cause, job } = accept(ctx, 'convertDisk', { vm }, subject);
  startDiskConversion(ctx, vm, disk, type, cause);
  return { ok: true, value: { job } };
};

export const expandDisk: CommandRule<'expandDisk'> = (ctx, { vm, disk: name, sizeMB }) => {
  const { world } = ctx;
  const refusal = checks(world, { vm, name, isFree: checkCanExpand }, (disk, details) =>
    checkInOrder(
      () => (disk.type === 'differencing' ? refuse('disk-differencing', 'disk', details) : null),
      () => checkFitsFile(world, vm, sizeMB, disk.sizeMB + 1),
      () => checkSpaceOnLun(world, disk.lun, expansionMB(disk, sizeMB)),
    ),
  );
  if (refusal) return refusal;
  const disk = diskName(world.vms[vm], diskNamed(world.vms[vm], name)!);
  const subject = `${disk} of ${world.vms[vm].name} to ${sizeMB} MB`;
  const { cause, job } = accept(ctx, 'expandDisk', { vm }, subject);
  startDiskExpansion(ctx, vm, disk, sizeMB, cause);
  return { ok: true, value: { job } };
};
