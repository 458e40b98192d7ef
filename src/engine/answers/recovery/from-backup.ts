/** The way back for virtual machines on an array that lost its data (R-1125). */
import type { PlanAction } from '../../../domain/outages/recovery-plan.ts';
import { isRestorable } from '../../manage/backup/lost.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { canFailOver } from '../diagnosis/warnings/replicas.ts';

/** The repair of such an array brings all data back at once, which no real repair does, so a replica or a backup is preferred. */
export const givesWayToBackup = (world: ReadWorld, repair: PlanAction): boolean => {
  const fault = repair.name === 'healFault' ? world.faults[repair.args.fault].fault : null;
  if (fault?.kind !== 'secondDiskFailure') return false;
  const { dataLost, luns } = world.arrays[fault.array];
  return (
    dataLost &&
    luns.some((lun) =>
      world.luns[lun].vms.some((vm) => isRestorable(world, world.vms[vm]) || canFailOver(world, vm)),
    )
  );
};
