/** How a move ends: the virtual machine runs again if it did before, at the target or else at its source. */
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import type { VmMove } from '../../../domain/machines/vm-move.ts';
import { retryNow } from '../../cluster/resources/failure.ts';
import { presentLun } from '../../cluster/storage/presentation.ts';
import { isActiveNode, withNeeded } from '../../cluster/resources/resource.ts';
import { setWanted } from '../../cluster/resources/wanted.ts';
import { powerUp } from '../../hyperv/boot.ts';
import { startFailure } from '../../hyperv/start-checks.ts';
import { canWork, owningHostOf } from '../../hyperv/vm-files.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { endFlow } from '../../kernel/flows.ts';
import { unplan } from '../../kernel/outages.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { checkOwner, userOfLun } from '../../checks/lun-checks.ts';
import { endJob } from '../../vmm/job.ts';
import { releaseSpace } from './files.ts';
import { wakeQueued } from './live.ts';
import type { Machine } from './route.ts';

/** Starts or restores the virtual machine where it is. If its group is busy, the cluster does so afterward. */
export const resumeAfterMove = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { world } = ctx;
  const { resource, group, name, lastHost } = world.vms[id];
  if (resource === null || group === null) {
    if (canWork(world, id, lastHost) && world.hosts[lastHost].goingDown === null)
      powerUp(ctx, id, lastHost, cause);
    return;
  }
  const whole = withNeeded(world, resource);
  setWanted(ctx, whole, true, name, cause);
  const { work, owner, stranded } = world.groups[group];
  if (work.kind === 'comingOnline')
    ctx.after(0, 'cluster.advance', { group }, { class: PRIORITY.group, cause });
  if (work.kind === 'none' && !stranded && isActiveNode(world, owner))
    retryNow(ctx, group, cause, 'admin', whole);
};

const canResume = (world: ReadWorld, vm: Machine): boolean => {
  const host = owningHostOf(world, vm.id);
  if (vm.phase.kind !== 'saved' || host === null) return isActive(vm.phase);
  return canWork(world, vm.id, host) && startFailure(world, vm, world.hosts[host]) === null;
};

/** Marks the virtual machine's outage as unplanned. */
export const unplanOutage = (ctx: Ctx, id: VmId, because: CauseId): void =>
  unplan(ctx.world as World, ctx.edit('vms', id), because);

/** Clears the move, and merges deleted checkpoints, which had to wait for it. */
export const forgetMove = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const vm = ctx.edit('vms', id);
  const { live, from } = vm.move!;
  vm.move = null;
  if (live) wakeQueued(ctx, from, cause);
  if (vm.checkpoint !== null) ctx.after(0, 'hyperv.mergeLook', { vm: id }, { class: PRIORITY.vm, cause });
};

/** Deletes the partial copy. A LUN that was taken for a cluster goes into its Available Storage, if the cluster can take it. */
const dropCopy = (
  ctx: Ctx,
  id: VmId,
  { flow, lun, to, clustered, reservedMB }: VmMove,
  cause: CauseId,
): void => {
  const { world } = ctx;
  if (flow !== null && world.flows[flow]?.kind === 'move' && world.flows[flow].vm === id) endFlow(ctx, flow);
  if (lun === null) return;
  releaseSpace(ctx, id, lun, reservedMB, cause);
  const { cluster } = world.hosts[to];
  if (!clustered || cluster === null || world.luns[lun].cluster !== null || userOfLun(world, lun) !== null)
    return;
  if (checkOwner(world, { cluster }, world.luns[lun]) === null) presentLun(ctx, lun, { cluster }, cause);
};

/** Aborts the move, leaving the virtual machine at its source. `why` is null if the job was canceled. */
export const undoMove = (ctx: Ctx, id: VmId, why: string | null): void => {
  const { world } = ctx;
  const vm = ctx.edit('vms', id);
  const move = vm.move!;
  const target = (move.from === move.to ? world.luns[move.lun!] : world.hosts[move.to]).name;
  const data = {
    target,
    lun: listed(vm.luns.map((it) => world.luns[it].name)),
    ...(why !== null && { why }),
  };
  const [canceled, failed] = move.converts
    ? (['conversionCanceled', 'conversionFailed'] as const)
    : (['moveCanceled', 'moveFailed'] as const);
  const eventId = ctx.emit(why === null ? canceled : failed, { vm: id }, { data });
  vm.lastFact = eventId;
  if (why !== null) endJob(ctx, ctx.edit('jobs', move.job), 'failed', eventId);
  dropCopy(ctx, id, move, eventId);
  forgetMove(ctx, id, eventId);
  if (!move.resumes || move.converts) return;
  if (!canResume(world, vm)) unplanOutage(ctx, id, eventId);
  resumeAfterMove(ctx, id, eventId);
};
