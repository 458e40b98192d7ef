/** Whether the files of a virtual machine are out of reach for all hosts, and whether a backup can help (R-1124, R-1125). */
import { isDataLost, type Obstacle } from '../../../domain/diagnosis.ts';
import type { LunId } from '../../../domain/ids.ts';
import { passThroughLuns } from '../../../domain/machines/virtual-disks.ts';
import { isServed } from '../../hardware/lun-access.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { bestPointOf } from './points.ts';

type Machine = ReadWorld['vms'][string];

export const hasLostFiles = (world: ReadWorld, { luns }: Machine): boolean =>
  luns.some((lun) => !isServed(world, world.luns[lun]));

/** A pass-through disk that no host can reach. No backup contains it, so a restore cannot help (R-1623). */
export const lostPassThrough = (world: ReadWorld, vm: Machine): LunId | undefined =>
  passThroughLuns(vm).find((lun) => !isServed(world, world.luns[lun]));

/** Whether the obstacle means lost data. An array that is only off still has its data, and needs no restore. */
export const isLoss = (obstacle: Obstacle): boolean =>
  (obstacle.kind === 'lun' && obstacle.why === 'lost') || isDataLost(obstacle);

/**
 * Whether repairing a destroyed array restores the virtual machine from its backup, because no other array has a
 * complete copy.
 */
export const returnsFromBackup = (world: ReadWorld, vm: Machine): boolean =>
  (vm.lastBackup !== null || bestPointOf(world, vm) !== null) &&
  vm.luns.some((lun) => {
    const it = world.arrays[world.luns[lun].array].replication;
    return !it || it.suspended || it.backlog.resyncMB > 0 || it.skipped.includes(lun);
  });
