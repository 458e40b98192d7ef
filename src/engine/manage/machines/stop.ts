/** Stopping a virtual machine by order. */
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { isStray, setState } from '../../cluster/resource.ts';
import { setWanted } from '../../cluster/wanted.ts';
import type { Ctx } from '../../kernel/context.ts';

/** The Virtual Machine resource stays Offline from now on. */
export const unwant = (ctx: Ctx, vm: VmId, cause: CauseId): void => {
  const { resource, name } = ctx.world.vms[vm];
  if (resource !== null) setWanted(ctx, [resource], false, name, cause);
};

export type Act = (ctx: Ctx, id: VmId, cause: CauseId) => void;

/** The resource goes offline in a way of the administrator's choice; configuration and disks stay Online. */
export const stopAsAsked = (ctx: Ctx, vm: VmId, cause: CauseId, act: Act): void => {
  unwant(ctx, vm, cause);
  const { resource } = ctx.world.vms[vm];
  // What runs cut off is no business of the cluster any more, which has its resource Offline.
  if (resource !== null && !isStray(ctx.world, resource)) setState(ctx, resource, 'OfflinePending', cause);
  act(ctx, vm, cause);
};
