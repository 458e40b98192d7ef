/**
 * The cluster's health check of a virtual machine, which sees whether its worker process exists but nothing of its
 * guest (F-25).
 */
import type { SimEventName } from '../../domain/events.ts';
import type { CauseId, VmId } from '../../domain/ids.ts';
import { resourceHasFailed } from '../cluster/resources/failure.ts';
import { untilLooksAlive } from '../cluster/resources/health.ts';
import { isActiveNode } from '../cluster/resources/resource.ts';
import type { Ctx, Rule } from '../kernel/context.ts';
import { triggeringEvent } from '../kernel/triggering-event.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { can } from '../../domain/versions/versions.ts';
import { resourceIsOffline } from '../cluster/groups/group.ts';
import { setWanted } from '../cluster/resources/wanted.ts';

/** Schedules the LooksAlive check that finds a machine unexpectedly off. Until then, its resource counts as Online. */
export const noticeLater = (ctx: Ctx, id: VmId, cause: CauseId, seen = ctx.world.now): void => {
  const { resource, group } = ctx.world.vms[id];
  if (resource === null || group === null || ctx.world.resources[resource].state !== 'Online') return;
  ctx.after(
    untilLooksAlive(ctx.world, resource, seen),
    'hyperv.looksAlive',
    { resource, group, vm: id },
    { class: PRIORITY.resource, owner: { kind: 'resources', id: resource }, cause },
  );
};

const REASONS: Partial<Record<SimEventName, string>> = {
  vmShutDownInside: 'the virtual machine was shut down from inside',
  vmVolumeLost: 'the virtual machine lost its volume',
};

const takeOffline = (ctx: Ctx, vm: VmId): void => {
  const { resource, name } = ctx.world.vms[vm];
  const eventId = ctx.emit('vmStaysShutDown', { vm });
  setWanted(ctx, [resource!], false, name, eventId);
  resourceIsOffline(ctx, resource!, eventId);
};

/** Rule: LooksAlive, and then IsAlive, find no worker process. A node that is down checks nothing. */
export const looksAlive: Rule<'group' | 'resource' | 'vm'> = (ctx, ids) => {
  const { owner, cluster } = ctx.world.groups[ids.group];
  if (ctx.world.resources[ids.resource].state !== 'Online' || !isActiveNode(ctx.world, owner)) return;
  // The health check that would detect this is hung (F-30).
  if (ctx.world.resources[ids.resource].hungUntil !== null) return;
  const { kind } = triggeringEvent(ctx);
  if (kind === 'vmShutDownInside' && can(ctx.world.clusters[cluster].os, 'shutdownIsNoFailure'))
    return takeOffline(ctx, ids.vm);
  resourceHasFailed(ctx, ids.resource, REASONS[kind] ?? 'its worker process ended', ctx.cause);
};
