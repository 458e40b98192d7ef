/** The actions with which an administrator starts or stops a virtual machine. */
import type { JobKind } from '../../domain/actions/job-labels.ts';
import type { GroupId, VmId } from '../../domain/ids.ts';
import { stopOf } from '../../domain/outages/freezes.ts';
import { vmsOf } from '../cluster/resources/resource.ts';
import type { Ctx } from '../kernel/context.ts';
import { noteTurn } from '../kernel/outages.ts';
import type { World } from '../kernel/world.ts';

/** For each kind of job that starts or stops a virtual machine, whether it stops it. */
export const STOPS: Partial<Record<JobKind, boolean>> = {
  shutDownVm: true,
  turnOffVm: true,
  saveVm: true,
  restoreCheckpoint: true,
  offlineGroup: true,
  startVm: false,
  onlineGroup: false,
};

/** Notes in the outage of a failed virtual machine that an administrator has stopped it, because the job is not kept forever. */
export const noteStop = (ctx: Ctx, kind: JobKind, { vm, group }: { vm?: VmId; group?: GroupId }): void => {
  if (STOPS[kind] !== true) return;
  for (const id of vm ? [vm] : group ? vmsOf(ctx.world, group) : [])
    if (stopOf(ctx.world.vms[id])?.planned === false) noteTurn(ctx.world as World, id, 'stoppedAt');
};
