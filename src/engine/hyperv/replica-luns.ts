/** LUNs that hold replicas. */
import type { CauseId, LunId } from '../../domain/ids.ts';
import type { Ctx } from '../kernel/context.ts';
import { diskOf } from '../cluster/resources/resource.ts';
import { addDiskTo } from '../cluster/storage/presentation.ts';
import { availableStorage } from '../cluster/storage/presentation.ts';

/** A plain LUN that has left its group with the virtual machine waits in Available Storage, with the files of the copy. */
export const keepInCluster = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  const { kind, cluster } = ctx.world.luns[id];
  if (kind !== 'plain' || cluster === null || diskOf(ctx.world, id) !== null) return;
  ctx.edit('luns', id).mountedUnder = null;
  addDiskTo(ctx, availableStorage(ctx, cluster), id, cause);
};
