/** Preconditions for creating, restoring or deleting a checkpoint. */
import type { LunId, VmId } from '../../domain/ids.ts';
import { MAX_CHECKPOINTS } from '../../domain/versions/limits.ts';
import { FILE_WORK, isActive } from '../../domain/machines/vm-status.ts';
import { assignedMB, stateFileMB } from '../hyperv/memory.ts';
import { homeLun } from '../hyperv/virtual-machine.ts';
import { checkpointNamed, owningHostOf, lunOutOfReach } from '../hyperv/vm-files.ts';
import { freeSpaceMB } from '../hardware/lun-space.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { refuse, type CheckResult } from './command-rule.ts';
import { checkNoticed, checkVmCommand } from './vm-checks.ts';
import { savesMemory } from '../hyperv/checkpoint-actions.ts';

/**
 * Refuses if the owning host cannot reach the files or they are in use. `besides` lists further LUNs to check, which
 * the virtual machine does not use yet.
 */
export const checkFilesReached = (
  world: ReadWorld,
  vm: VmId,
  besides: readonly LunId[] = [],
): CheckResult => {
  const host = owningHostOf(world, vm)!;
  const lun = lunOutOfReach(world, [...world.vms[vm].luns, ...besides], host);
  const facts = { vm: world.vms[vm].name, host: world.hosts[host].name };
  if (lun !== null) return refuse('files-not-reached', 'vm', { ...facts, lun: world.luns[lun].name });
  if (world.hosts[host].power.kind !== 'on') return refuse('vm-has-no-host', 'vm', facts);
  const { fileWork } = world.vms[vm];
  return fileWork === null ? null : refuse('files-busy', 'vm', { ...facts, state: FILE_WORK[fileWork.kind] });
};

const checkCommon = (world: ReadWorld, vm: VmId, ...more: (() => CheckResult)[]): CheckResult =>
  checkVmCommand(
    world,
    vm,
    () =>
      isActive(world.vms[vm].phase) || world.vms[vm].phase.kind === 'saved' ? null : checkNoticed(world, vm),
    () => checkFilesReached(world, vm),
    ...more,
  );

const checkKnown = (world: ReadWorld, vm: VmId, checkpoint: string): CheckResult => {
  const all = world.vms[vm].checkpoints.filter(({ deleted }) => !deleted).map(({ name }) => name);
  return all.includes(checkpoint)
    ? null
    : refuse('unknown-checkpoint', 'checkpoint', {
        vm: world.vms[vm].name,
        checkpoint,
        known: all.join(', ') || 'none',
      });
};

/** Checks that the home LUN has space for saved memory. `besidesMB` is space that will have been freed by then. */
const checkHasCapacity = (world: ReadWorld, id: VmId, needMB: number, besidesMB: number): CheckResult => {
  const vm = world.vms[id];
  const lun = homeLun(vm);
  const freeMB = Math.floor(freeSpaceMB(world, lun) + besidesMB);
  if (freeMB >= needMB) return null;
  const facts = { vm: vm.name, lun: world.luns[lun].name, needMB, freeMB };
  return refuse('no-space-for-checkpoint', 'vm', facts);
};

const checkCanAddCheckpoint = (world: ReadWorld, id: VmId, name: string): CheckResult => {
  const { checkpoints, disks, name: vm } = world.vms[id];
  const through = disks.find(({ type }) => type === 'pass-through');
  if (through) return refuse('checkpoint-pass-through', 'vm', { vm, lun: world.luns[through.lun].name });
  if (checkpoints.length >= MAX_CHECKPOINTS)
    return refuse('too-many-checkpoints', 'vm', { vm, most: MAX_CHECKPOINTS });
  if (checkpointNamed(world.vms[id], name))
    return refuse('checkpoint-name-taken', 'checkpoint', { vm, checkpoint: name });
  return savesMemory(world, id) ? checkHasCapacity(world, id, assignedMB(world, id), 0) : null;
};

export const checkCreate = (world: ReadWorld, vm: VmId, name: string): CheckResult =>
  checkCommon(world, vm, () => checkCanAddCheckpoint(world, vm, name));

export const checkCheckpointRestore = (world: ReadWorld, vm: VmId, checkpoint: string): CheckResult =>
  checkCommon(
    world,
    vm,
    () => checkKnown(world, vm, checkpoint),
    () => {
      const { memory } = checkpointNamed(world.vms[vm], checkpoint)!;
      return memory === null ? null : checkHasCapacity(world, vm, memory.ramMB, stateFileMB(world.vms[vm]));
    },
  );

export const checkDelete = (world: ReadWorld, vm: VmId, checkpoint: string): CheckResult =>
  checkCommon(world, vm, () => checkKnown(world, vm, checkpoint));
