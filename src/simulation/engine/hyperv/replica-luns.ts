/** LUNs that hold replicas. */
import type { CauseId, LunId, VmId } from '../../domain/ids.ts';
import type { Lun } from '../../domain/records/hardware.ts';
import type { Ctx } from '../kernel/context.ts';
import { diskOf } from '../cluster/resources/resource.ts';
import { availableStorage } from '../cluster/storage/available-storage.ts';
import { addDiskTo } from '../cluster/storage/presentation.ts';

/**
 * Moves a plain LUN that has left its group with a virtual machine into Available Storage, so that the cluster keeps
 * the replica files on it.
 */
export const keepInCluster = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  const { kind, cluster } = ctx.world.luns[id];
  if (kind !== 'plain' || cluster === null || diskOf(ctx.world, id) !== null) return;
  ctx.edit('luns', id).mountedUnder = null;
  addDiskTo(ctx, availableStorage(ctx, cluster), id, cause);
};

/** Records on a LUN whether it holds files of a virtual machine's other copy. */
export const noteCopy = (lun: Lun, vm: VmId, isThere: boolean): void => {
  const others = lun.replicas?.filter((it) => it !== vm) ?? [];
  lun.replicas = isThere ? [...others, vm] : others.length > 0 ? others : undefined;
};
