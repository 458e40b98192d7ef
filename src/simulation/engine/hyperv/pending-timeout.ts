/**
 * The cluster's pending timeout ends operations that make no progress: a guest that does not shut down, and a
 * save or restore whose LUN does not respond.
 */
import type { CauseId, VmId } from '../../domain/ids.ts';
import { periodText } from '../cluster/groups/failover-budget.ts';
import { resourceHasFailed } from '../cluster/resources/failure.ts';
import { resourceIsOffline, setWork } from '../cluster/groups/group.ts';
import { isStray } from '../cluster/resources/resource.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { loseMemory } from './power.ts';
import { abandonRestore } from './saved-state.ts';
import { pendingTimeout } from './virtual-machine.ts';

const ofVm = (world: ReadWorld, id: VmId) => {
  const { phase, resource } = world.vms[id];
  return { vm: id, host: 'on' in phase ? phase.on : undefined, resource: resource ?? undefined };
};

/**
 * Forces off a machine that is going Offline. Its resource fails in place, unless the group has to leave the node
 * anyway.
 */
const endByForce = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { resource, group } = ctx.world.vms[id];
  const data = { reason: 'the virtual machine did not stop in time' };
  const eventId = ctx.emit('vmTerminated', ofVm(ctx.world, id), { data, cause });
  loseMemory(ctx, id, eventId);
  if (resource === null || isStray(ctx.world, resource)) return;
  const { work } = ctx.world.groups[group!];
  const leaves = work.kind === 'goingOffline' && ['resourceFailure', 'return', 'leave'].includes(work.reason);
  if (leaves) return resourceIsOffline(ctx, resource, eventId);
  setWork(ctx, group!, { kind: 'none' });
  resourceHasFailed(ctx, resource, 'the resource did not go offline in time', eventId);
};

/** Rule: a guest has not shut down within the pending timeout. */
export const shutDownStalls: Rule<'vm'> = (ctx, ids) => {
  const vm = ids.vm;
  if (ctx.world.vms[vm].phase.kind !== 'stopping') return;
  const data = { time: periodText(pendingTimeout(ctx.world, vm)) };
  endByForce(ctx, vm, ctx.emit('vmNotShutDown', ofVm(ctx.world, vm), { data }));
};

/**
 * Rule: starts the pending timeout when a transfer's I/O stalls, and cancels it when I/O resumes. A transfer that makes
 * progress never times out.
 */
export const transferWaits: Rule<'vm'> = (ctx, ids) => {
  const { id, phase, resource, timer } = ctx.world.vms[ids.vm];
  if (resource === null || (phase.kind !== 'saving' && phase.kind !== 'restoring') || phase.flow === null)
    return;
  if (ctx.world.flows[phase.flow].stalled)
    ctx.after(
      pendingTimeout(ctx.world, id),
      'hyperv.transferStalls',
      { vm: id },
      { class: PRIORITY.vm, owner: { kind: 'vms', id } },
    );
  else if (timer !== null) ctx.edit('vms', id).timer = null;
};

/**
 * Rule: a transfer has stalled for too long. An interrupted restore keeps the saved state (rule R-80), but a partial
 * save is lost.
 */
export const transferStalls: Rule<'vm'> = (ctx, ids) => {
  const { id, phase, resource } = ctx.world.vms[ids.vm];
  if (phase.kind !== 'saving' && phase.kind !== 'restoring') return;
  const data = { doing: phase.kind, time: periodText(pendingTimeout(ctx.world, id)) };
  const eventId = ctx.emit('vmTransferStalled', ofVm(ctx.world, id), { data });
  if (phase.kind === 'saving') return endByForce(ctx, id, eventId);
  abandonRestore(ctx, id, eventId, false);
  if (!isStray(ctx.world, resource!))
    resourceHasFailed(ctx, resource!, 'the resource did not come online in time', eventId);
};
