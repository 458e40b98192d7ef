/** The way back for virtual machines on storage that lost its data (R-1125). */
import { isDataLost } from '../../../domain/diagnosis.ts';
import { waitsForStorage } from '../../../domain/machines/vm-status.ts';
import type { PlanAction } from '../../../domain/outages/recovery-plan.ts';
import { storageObstacle } from '../../checks/obstacles.ts';
import { isRestorable } from '../../manage/backup/lost.ts';
import { needsTurnOff } from '../../manage/replica/failover.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { canFailOver } from '../diagnosis/warnings/replicas.ts';

type Machine = ReadWorld['vms'][string];

/** The repair of such an array brings all data back at once, which no real repair does, so a replica or a backup is tried first. */
export const givesWayToBackup = (world: ReadWorld, repair: PlanAction): boolean => {
  const fault = repair.name === 'healFault' ? world.faults[repair.args.fault].fault : null;
  if (fault?.kind !== 'secondDiskFailure') return false;
  const { dataLost, luns } = world.arrays[fault.array];
  return (
    dataLost &&
    luns.some((lun) =>
      world.luns[lun].vms.some((vm) => isRestorable(world, world.vms[vm]) || world.vms[vm].replica),
    )
  );
};

export const hasLostData = (world: ReadWorld, vm: Machine): boolean => {
  const obstacle = storageObstacle(world, vm, vm.lastHost);
  return obstacle !== null && isDataLost(obstacle);
};

/** Returns the next step toward a copy of its files. A replica is usually newer than a backup (R-1817). */
export const stepToCopy = (world: ReadWorld, vm: Machine): PlanAction | null => {
  if (!vm.replica?.former && canFailOver(world, vm.id))
    return { name: 'failOverVm', args: { vm: vm.id, point: 0 } };
  const hasBackup = isRestorable(world, vm);
  // Hyper-V would wait out its timeout, although the storage cannot return.
  if (waitsForStorage(vm.phase) && hasLostData(world, vm) && (hasBackup || needsTurnOff(world, vm.id)))
    return { name: 'turnOffVm', args: { vm: vm.id } };
  return hasBackup ? { name: 'restoreVm', args: { vm: vm.id, lun: null, newLunMB: null } } : null;
};
