/** Recovery steps for virtual machines on storage that lost its data (R-1125). */
import { isDataLost } from '../../../domain/diagnosis.ts';
import { isActive, waitsForStorage } from '../../../domain/machines/vm-status.ts';
import { stopOf } from '../../../domain/outages/freezes.ts';
import type { PlanAction } from '../../../domain/outages/recovery-plan.ts';
import { storageObstacle } from '../../checks/obstacles.ts';
import { checkPoint, checkFailoverTarget, needsTurnOff } from '../../manage/replica/failover.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { canFailOver } from '../diagnosis/warnings/replicas.ts';
import { machinesOnLuns } from '../../manage/copy-loss.ts';
import { isReplicated } from '../../manage/replica/ends.ts';
import { accepts } from '../offers/refusal.ts';
import { failoverFrom } from '../diagnosis/site-copies.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import { bestBackupOf, cleanCopiesOf, isInReach } from '../../manage/copies.ts';
import { restoreOf } from './to-copy.ts';
import type { VmCopy } from '../../../domain/backup/copies.ts';

type Machine = ReadWorld['vms'][string];

/** The virtual machines whose files are on the destroyed array that a step repairs. */
export const destroyedUnder = (world: ReadWorld, repair: PlanAction): Machine[] => {
  const fault = repair.name === 'healFault' ? world.faults[repair.args.fault]?.fault : null;
  return fault?.kind === 'secondDiskFailure' && world.arrays[fault.array].dataLost
    ? machinesOnLuns(world, world.arrays[fault.array].luns)
    : [];
};

/** Repairing a destroyed array takes no time, unlike any real restore, so a copy or a backup is tried first. */
export const givesWayToBackup = (world: ReadWorld, repair: PlanAction): boolean =>
  destroyedUnder(world, repair).some(
    (vm) =>
      usableBackupOf(world, vm) !== undefined ||
      vm.replica !== undefined ||
      world.arrays[world.luns[vm.luns[0]].array].replication !== null,
  );

/** Whether a repair that other machines need must wait for those that can fail over to their replicas. */
export const awaitsFailovers = (world: ReadWorld, repair: PlanAction): boolean =>
  destroyedUnder(world, repair).some(
    (vm) =>
      isReplicated(vm) &&
      !vm.replica.test &&
      (isActive(vm.phase) || vm.outage?.planned === false) &&
      checkPoint(world, vm, 0) === null &&
      checkFailoverTarget(world, vm) === null,
  );

const usableBackupOf = (world: ReadWorld, vm: Machine): VmCopy | undefined =>
  [bestBackupOf(world, vm)].find((it) => it && isInReach(it));

const bestPointOf = (world: ReadWorld, vm: Machine): VmCopy | undefined =>
  cleanCopiesOf(world, vm, ['recoveryPoint', 'formerPrimary']).find(({ access }) => access === 'direct');

/** Whether the machine's backup is newer than its replica, or has a disk that the replica lacks. */
export const hasBetterBackup = (world: ReadWorld, vm: Machine): boolean => {
  const backup = stopOf(vm) && !isEncrypted(vm) && usableBackupOf(world, vm);
  const point = backup && bestPointOf(world, vm);
  return Boolean(backup && point && (point.missingDisks ?? point.at < backup.at));
};

export const hasLostData = (world: ReadWorld, vm: Machine): boolean => {
  const obstacle = storageObstacle(world, vm, vm.lastHost);
  return obstacle !== null && isDataLost(obstacle);
};

/**
 * Returns the next step toward running the machine from a copy of its files. A copy in the other site is usually newer
 * than a backup (R-1125, R-1817).
 */
export const stepToCopy = (world: ReadWorld, vm: Machine): PlanAction | null => {
  const args = hasLostData(world, vm) && vm.group && failoverFrom(world, world.luns[vm.luns[0]].array);
  if (args) return { name: 'failOverSite', args };
  const [backup, point] = [usableBackupOf(world, vm), bestPointOf(world, vm)];
  const restore = backup ? restoreOf(vm, backup) : null;
  if (restore && hasBetterBackup(world, vm) && accepts(world, restore.name, restore.args)) return restore;
  if (point && (!vm.replica?.former || hasLostData(world, vm)) && canFailOver(world, vm.id))
    return restoreOf(vm, point);
  // Hyper-V would wait out its timeout, although the storage cannot return.
  if (waitsForStorage(vm.phase) && hasLostData(world, vm) && (backup || needsTurnOff(world, vm.id)))
    return { name: 'turnOffVm', args: { vm: vm.id } };
  return restore;
};
