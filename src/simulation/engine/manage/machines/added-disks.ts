/** The actions that add and remove a virtual hard disk, while the virtual machine is off, or running on 2008 R2. */
import {
  diskName,
  diskNamed,
  freeDiskSlots,
  hasDiskSlot,
  isDiskSlot,
  nextDiskSlot,
  diskSlotOf,
  plugObstacle,
  slotOccupant,
} from '../../../domain/machines/disk-slots.ts';
import type { LunId, VmId } from '../../../domain/ids.ts';
import { vmStatus } from '../../../domain/machines/vm-status.ts';
import { startDiskCreation, deleteDiskFile } from '../../hyperv/disk-actions.ts';
import { owningHostOf, versionOf } from '../../hyperv/vm-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkFilesReached } from '../../checks/checkpoint-checks.ts';
import { checkFitsFile, checkSpaceOnLun, checkDiskIsFile, checkNoCheckpoints } from './disks.ts';
import { accept, refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { checkNoticed, checkVmCommand } from '../../checks/vm-checks.ts';
import { can } from '../../../domain/versions/versions.ts';

const checkCanPlug = (world: ReadWorld, id: VmId, place: string): CheckResult => {
  const vm = world.vms[id];
  const obstacle = plugObstacle(vm, versionOf(world, id), place);
  if (obstacle === null) return vm.phase.kind === 'off' ? checkNoticed(world, id) : null;
  const details = { vm: vm.name, place, change: 'added or removed', state: vmStatus(vm.phase) };
  return refuse(obstacle, obstacle === 'disk-needs-scsi' ? 'place' : 'vm', details);
};

const checkHasController = ({ vms }: ReadWorld, id: VmId, place: string): CheckResult =>
  !isDiskSlot(place) || hasDiskSlot(vms[id], place)
    ? null
    : refuse('no-ide-controller', 'place', { vm: vms[id].name });

const checkFree = (world: ReadWorld, id: VmId, place: string): CheckResult => {
  if (!isDiskSlot(place)) return refuse('no-such-place', 'place', { place });
  const vm = world.vms[id];
  const by = slotOccupant(vm, place);
  if (by === undefined) return null;
  return refuse('place-taken', 'place', { vm: vm.name, place, by, free: freeDiskSlots(vm)[0] ?? 'none' });
};

/** Returns the LUNs that the virtual machine can use wherever it runs: those of its group or host, and shared volumes. */
const lunsBeside = (world: ReadWorld, id: VmId): LunId[] => {
  const { group, luns } = world.vms[id];
  if (group === null) {
    const host = owningHostOf(world, id);
    const ofHost = Object.values(world.luns).filter((it) => it.cluster === null && it.mountedOn === host);
    const { cluster } = world.hosts[host!];
    const shared =
      cluster !== null && can(versionOf(world, id), 'volumesWithoutRole')
        ? world.clusters[cluster].volumes
        : [];
    return [...new Set([...luns, ...ofHost.map((it) => it.id), ...shared])];
  }
  const { resources, cluster } = world.groups[group];
  const ofGroup = resources.flatMap((it) => world.resources[it].lun ?? []);
  return [...new Set([...luns, ...ofGroup, ...world.clusters[cluster].volumes])];
};

const checkCanLieOn = (world: ReadWorld, id: VmId, lun: LunId): CheckResult => {
  if (!Object.hasOwn(world.luns, lun)) return refuse('unknown-lun', 'lun', { id: lun });
  const { name, passThrough } = world.luns[lun];
  if (passThrough) return refuse('lun-has-no-files', 'lun', { lun: name });
  const beside = lunsBeside(world, id);
  if (beside.includes(lun)) return checkFilesReached(world, id, [lun]);
  const known = beside.filter((it) => !world.luns[it].passThrough).map((it) => world.luns[it].name);
  return refuse('lun-not-of-vm', 'lun', { vm: world.vms[id].name, lun: name, known: known.join(', ') });
};

const checkNewName = (world: ReadWorld, id: VmId, name: string): CheckResult =>
  diskNamed(world.vms[id], name) === undefined
    ? null
    : refuse('disk-name-taken', 'disk', { vm: world.vms[id].name, disk: name });

export const addDisk: CommandRule<'addDisk'> = (ctx, { vm: id, disk, type, sizeMB, ...where }) => {
  const { world } = ctx;
  const vm = Object.hasOwn(world.vms, id) ? world.vms[id] : undefined;
  const place = where.place ?? nextDiskSlot(vm?.disks.map(diskSlotOf) ?? []);
  const lun = where.lun ?? vm?.luns[0];
  const refusal = checkVmCommand(
    world,
    id,
    () => checkHasController(world, id, place),
    () => checkCanPlug(world, id, place),
    () => checkNoCheckpoints(world, id),
    () => checkNewName(world, id, disk),
    () => checkFree(world, id, place),
    () => checkCanLieOn(world, id, lun!),
    () => checkFitsFile(world, id, sizeMB, 1),
    () => checkSpaceOnLun(world, lun!, type === 'fixed' ? sizeMB : 0),
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'addDisk', { vm: id }, `${disk} to ${vm!.name}`);
  startDiskCreation(ctx, id, { name: disk, place, lun: lun!, type, sizeMB }, cause);
  return { ok: true, value: { job } };
};

export const removeDisk: CommandRule<'removeDisk'> = (ctx, { vm: id, disk: name }) => {
  const { world } = ctx;
  const refusal = checkVmCommand(
    world,
    id,
    () => checkDiskIsFile(world, id, name),
    () => {
      const vm = world.vms[id];
      const disk = diskNamed(vm, name)!;
      return disk === vm.disks[0]
        ? refuse('disk-is-system', 'disk', { vm: vm.name, disk: diskName(vm, disk) })
        : checkCanPlug(world, id, diskSlotOf(disk));
    },
    () => checkNoCheckpoints(world, id),
    () => checkFilesReached(world, id),
  );
  if (refusal) return refusal;
  const vm = world.vms[id];
  const disk = diskName(vm, diskNamed(vm, name)!);
  const { cause, job } = accept(ctx, 'removeDisk', { vm: id }, `${disk} of ${vm.name}`);
  deleteDiskFile(ctx, id, disk, cause);
  return { ok: true, value: { job } };
};
