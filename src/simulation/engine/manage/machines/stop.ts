/** Helpers for stopping a virtual machine at an administrator's request. */
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { isStray, setState } from '../../cluster/resources/resource.ts';
import { setWanted } from '../../cluster/resources/wanted.ts';
import type { Ctx } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { isLeftOff } from '../sites/blockers.ts';

/** Marks the Virtual Machine resource to stay Offline. */
export const unwant = (ctx: Ctx, vm: VmId, cause: CauseId): void => {
  const { resource, name } = ctx.world.vms[vm];
  if (resource !== null) setWanted(ctx, [resource], false, name, cause);
};

export type VmOperation = (ctx: Ctx, id: VmId, cause: CauseId) => void;

/** Takes the resource offline by `act`, the administrator's choice. Configuration and disks stay Online. */
export const stopAsRequested = (ctx: Ctx, vm: VmId, cause: CauseId, act: VmOperation): void => {
  unwant(ctx, vm, cause);
  const { resource } = ctx.world.vms[vm];
  // A virtual machine that runs cut off from the cluster already has its resource Offline there.
  if (resource !== null && !isStray(ctx.world, resource)) setState(ctx, resource, 'OfflinePending', cause);
  act(ctx, vm, cause);
};

/** Keeps a backup or a site failover from restarting a virtual machine that an administrator stops. */
export const dropRestarts = (ctx: Ctx, id: VmId): void => {
  const { resource, backupWork } = ctx.world.vms[id];
  if (backupWork?.resumes) ctx.edit('vms', id).backupWork!.resumes = false;
  const awaitsWayBack = isLeftOff(ctx.world, ctx.world.vms[id]);
  for (const site of allOf(ctx.world.sites)) {
    if (resource === null || site.failover === null) continue;
    if (!awaitsWayBack && !site.failover.held.includes(resource)) continue;
    const failover = ctx.edit('sites', site.id).failover!;
    failover.held = failover.held.filter((other) => other !== resource);
    failover.vms = failover.vms.filter((other) => other !== id);
  }
};
