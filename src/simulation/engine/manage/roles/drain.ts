/** Draining a node, and failing its roles back (R-1383, R-1384). */
import type { CauseId, HostId, JobId, VmId } from '../../../domain/ids.ts';
import { clusterRolesOf, priorityOf, hasQuickMoveType } from '../../../domain/roles/settings.ts';
import { can } from '../../../domain/versions/versions.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { queueLiveMigration } from './queue.ts';
import { failBackRest } from './drain-rest.ts';

export const canDrain = (world: ReadWorld, host: HostId): boolean => {
  const { cluster } = world.hosts[host];
  return cluster !== null && can(world.clusters[cluster].os, 'drain');
};

/** Returns the virtual machines with those of the highest priority first. */
export const byPriority = (world: ReadWorld, vms: readonly VmId[]): VmId[] => {
  const rankOf = (vm: VmId) => {
    const { group } = world.vms[vm];
    return priorityOf(group === null ? {} : world.groups[group]);
  };
  return vms.toSorted((a, b) => rankOf(b) - rankOf(a));
};

/**
 * Whether a virtual machine is evacuated by quick migration, although the version has live migration. A drain follows
 * the move type, and does not fall back when that fails (R-1604). Before 2012 R2, an administrator chooses.
 */
export const leavesQuickly = (world: ReadWorld, vm: VmId): boolean => {
  const { group, lastHost, liveMigration } = world.vms[vm];
  return canDrain(world, lastHost) ? hasQuickMoveType(world.groups[group!]) : liveMigration === false;
};

/** Records the failback host of a virtual machine that a drain moves by quick migration. */
export const noteQuickDrain = (ctx: Ctx, vm: VmId): void => {
  const { group, lastHost } = ctx.world.vms[vm];
  if (hasQuickMoveType(ctx.world.groups[group!])) ctx.edit('groups', group!).drainedFrom = lastHost;
};

/** Whether the cluster can queue a live migration of the virtual machine without interfering with a job. */
export const isFreeToMove = (world: ReadWorld, vm: VmId): boolean => {
  const { group, phase, queued, migration, move } = world.vms[vm];
  if (group === null || phase.kind !== 'running' || migration !== null || move !== null) return false;
  return (queued?.job ?? null) === null && vmsOf(world, group).length === 1 && !leavesQuickly(world, vm);
};

/** Queues a virtual machine for the best node, and notes where it fails back to. */
export const drainVm = (ctx: Ctx, vm: VmId, job: JobId | null, cause: CauseId): void => {
  const { group, lastHost } = ctx.world.vms[vm];
  ctx.edit('groups', group!).drainedFrom = lastHost;
  queueLiveMigration(ctx, vm, { to: null, job, cause });
};

export const movableOn = (world: ReadWorld, host: HostId): VmId[] =>
  byPriority(world, world.hosts[host].vms).filter((vm) => isFreeToMove(world, vm));

/**
 * Rule: a node is leaving because its host shuts down. Virtual machines that cannot move live then move as they would
 * without a drain.
 */
export const drainFirst: Rule<'host'> = (ctx, ids) => {
  const { world } = ctx;
  const host = ids.host;
  const { nodes, ...cluster } = world.clusters[world.hosts[host].cluster!];
  const vms = clusterRolesOf(cluster).drainOnShutdown && nodes.length > 1 ? movableOn(world, host) : [];
  if (vms.length === 0) return;
  const cause = ctx.emit('nodeDrainsFirst', { host }, { data: { count: vms.length } });
  for (const vm of vms) queueLiveMigration(ctx, vm, { to: null, job: null, cause });
};

/** Ends a drain when the node is resumed: its roles either fail back, or stay where they are permanently. */
export const endDrain = (ctx: Ctx, host: HostId, failsBack: boolean, because: CauseId): void => {
  const { world } = ctx;
  const groups = world.clusters[world.hosts[host].cluster!].groups.filter(
    (id) => world.groups[id].drainedFrom === host,
  );
  for (const id of groups) ctx.edit('groups', id).drainedFrom = undefined;
  const away = groups
    .flatMap((id) => vmsOf(world, id))
    .filter((vm) => world.vms[vm].lastHost !== host && isFreeToMove(world, vm));
  if (failsBack) failBackRest(ctx, host, groups, because);
  if (!failsBack || away.length === 0) return;
  const cause = ctx.emit('nodeFailsBack', { host }, { data: { count: away.length }, cause: because });
  for (const vm of byPriority(world, away)) queueLiveMigration(ctx, vm, { to: host, job: null, cause });
};
