/** The last resort for a LUN that is too full, and the time that a plan must wait for virtual machines that are moving. */
import type { LunId } from '../../../domain/ids.ts';
import type { PlanAction } from '../../../domain/outages/recovery-plan.ts';
import { WARN_BELOW_MB } from '../../../domain/storage/low-space.ts';
import type { SimMs } from '../../../domain/units.ts';
import { freeSpaceMB } from '../../hardware/lun-space.ts';
import { unallocatedMB } from '../../hardware/new-lun.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { poolsIn } from '../../hardware/pools.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import { recoveryEndsAt } from '../../manage/recovery/queues.ts';

const GB = 1_024;

/** Extends a LUN by a tenth, or by more if its virtual machines need it to start, as far as its array has room. */
export const extensionOf = (world: ReadWorld, lun: LunId): PlanAction | null => {
  const { sizeMB, array, vms } = world.luns[lun];
  const toStartMB = vms.reduce(
    (sum, id) => sum + (world.vms[id].phase.kind === 'off' ? world.vms[id].ramMB : 0),
    0,
  );
  const moreMB = Math.max(sizeMB / 10, toStartMB + 2 * WARN_BELOW_MB - freeSpaceMB(world, lun));
  const largerMB = Math.min(
    Math.ceil((sizeMB + moreMB) / GB) * GB,
    sizeMB + unallocatedMB(world, array, world.luns[lun].inPool),
  );
  return largerMB > sizeMB ? { name: 'extendLun', args: { lun, sizeMB: largerMB } } : null;
};

/**
 * Returns when the last transfer or repair that a virtual machine is waiting for ends at its current rate, or a stage of a recovery from a disaster; 0 if
 * there is none.
 */
export const movesEndAt = (world: ReadWorld): SimMs => {
  // With all servers present, an offline volume comes back when its repair ends.
  const isAwaited = (lun: LunId) => world.luns[lun].inPool!.state === 'detached';
  let last = Math.max(
    world.nextId.recovery ? recoveryEndsAt(world) : 0,
    ...poolsIn(world).map(({ luns, pool }) => (luns.some(isAwaited) && pool.healthyAt) || 0),
  );
  for (const id in world.flows) {
    const { kind, vm, rate, since, total, done } = world.flows[id];
    const { move, backupWork } = world.vms[vm];
    const isNeeded = kind === 'backup' && (backupWork!.stage === 'writing' || isEncrypted(world.vms[vm]));
    if (rate > 0 && (kind === 'move' ? move!.resumes : isNeeded))
      last = Math.max(last, since + Math.ceil((total - done) / rate));
  }
  return last;
};
