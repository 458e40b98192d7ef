/** A hung health check: after the deadlock timeout, the resource monitor is terminated with all its resources (F-30). */
import type { CauseId, GroupId, Ids, NodeId, ResourceId, VmId } from '../../../domain/ids.ts';
import { policiesOf, policiesSet } from '../../../domain/clusters/policies.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { endFaults } from '../../hardware/ended-faults.ts';
import { unmount } from '../../hardware/lun.ts';
import { leavesAnyway, resourceHasFailed } from './failure.ts';
import { untilLooksAlive } from './health.ts';
import { isActiveNode, setState } from './resource.ts';

/** Makes a resource's next health check hang, if it is still Online by then. */
export const hangAtNextCheck = (ctx: Ctx, id: ResourceId, cause: CauseId): void => {
  const { group, vm } = ctx.world.resources[id];
  ctx.after(
    untilLooksAlive(ctx.world, id),
    'cluster.lookHangs',
    { resource: id, group, vm: vm!, fault: faultOn(ctx.world, vm!)!.id },
    { class: PRIORITY.resource, cause },
  );
};

const faultOn = (world: ReadWorld, vm: VmId) =>
  allOf(world.faults).find(({ fault }) => fault.kind === 'resourceHang' && fault.vm === vm);

const endFault = (ctx: Ctx, { vm }: Ids, cause: CauseId): void =>
  endFaults(ctx, vm!, ['resourceHang'], cause);

/** Rule: a health check of the resource begins and hangs. */
export const healthCheckHangs: Rule<'resource' | 'fault'> = (ctx, ids) => {
  const resource = ctx.world.resources[ids.resource];
  const { owner } = ctx.world.groups[resource.group];
  if (ctx.world.faults[ids.fault] === undefined) return;
  if (resource.state !== 'Online' || !isActiveNode(ctx.world, owner)) return endFault(ctx, ids, ctx.cause);
  const ms = policiesOf(resource).deadlockTimeoutMs;
  const eventId = ctx.emit(
    'resourceHangs',
    { resource: resource.id, node: owner, group: resource.group, vm: ids.vm },
    { data: { seconds: Math.round(ms / 1_000) } },
  );
  ctx.edit('resources', resource.id).hungUntil = ctx.world.now + ms;
  ctx.after(
    ms,
    'cluster.deadlockFound',
    { ...ids, node: owner },
    { class: PRIORITY.resource, cause: eventId },
  );
};

/** Ends a hang, and resumes an offline request that was waiting behind it. */
export const endResourceHang = (ctx: Ctx, id: ResourceId, cause: CauseId): void => {
  const { hungUntil, state, vm, group } = ctx.world.resources[id];
  if (hungUntil === null) return;
  ctx.edit('resources', id).hungUntil = null;
  if (state === 'OfflinePending') ctx.request('vmOffline', { resource: id, vm: vm!, group }, cause);
};

/** Rule: the deadlock timeout expires (events 1230 and 1146). The hung resource gets a separate monitor from now on. */
export const deadlockFound: Rule<'resource' | 'fault' | 'node'> = (ctx, ids) => {
  const id = ids.resource;
  if (ctx.world.faults[ids.fault] === undefined) return;
  if (ctx.world.resources[id].hungUntil !== ctx.world.now) return endFault(ctx, ids, ctx.cause);
  const apart = policiesOf(ctx.world.resources[id]).separateMonitor;
  const dead = ctx.emit('resourceDeadlocked', { resource: id, node: ids.node, group: ids.group });
  const eventId = ctx.emit('monitorEnded', { node: ids.node }, { cause: dead });
  const resource = ctx.edit('resources', id);
  resource.policies = policiesSet({ ...resource.policies, separateMonitor: true });
  if (!apart) resource.isSeparatedByCluster = true;
  endFault(ctx, ids, eventId);
  if (apart) return failAll(ctx, resource.group, [id], eventId);
  for (const group of ctx.world.clusters[ctx.world.nodes[ids.node].cluster].groups)
    failAll(ctx, group, inMonitor(ctx.world, group, ids.node, id), eventId);
};

/** Returns a group's resources in the node's shared monitor, dependents first. The Cluster Group has a separate monitor. */
const inMonitor = (world: ReadWorld, id: GroupId, node: NodeId, hung: ResourceId): ResourceId[] => {
  const { kind, owner, resources } = world.groups[id];
  if (kind !== 'vm' || owner !== node) return [];
  return resources
    .filter((it) => it === hung || !policiesOf(world.resources[it]).separateMonitor)
    .toReversed();
};

/**
 * Fails the resources, which costs each a restart. In a group that is already moving or going offline, they just go
 * Offline.
 */
const failAll = (ctx: Ctx, group: GroupId, resources: readonly ResourceId[], cause: CauseId): void => {
  const failed = resources.filter((id) => !['Offline', 'Failed'].includes(ctx.world.resources[id].state));
  if (failed.length === 0) return;
  const leaves = leavesAnyway(ctx.world.groups[group]);
  for (const id of failed) {
    const { lun, type, vm } = ctx.world.resources[id];
    if (lun !== null && ctx.world.luns[lun].mountedOn !== null) unmount(ctx, lun);
    if (type === 'Virtual Machine') ctx.request('vmTerminate', { vm: vm!, resource: id, group }, cause);
    if (leaves) setState(ctx, id, 'Offline', cause);
    else resourceHasFailed(ctx, id, 'its resource monitor was terminated', cause);
  }
  if (leaves) ctx.after(0, 'cluster.advance', { group }, { class: PRIORITY.group, cause });
};
