/**
 * From 2016, a lost node is isolated: it keeps its virtual machines for a while, in case it comes back (R-1350). Its
 * groups keep their owner and state. `isolation-end.ts` has the two ways that isolation ends.
 */
import type { CauseId, ClusterId, GroupId, NodeId } from '../../../domain/ids.ts';
import { clusterResiliency, isolationMs } from '../../../domain/clusters/resiliency.ts';
import { SECOND } from '../../../domain/units.ts';
import { vmHost } from '../../../domain/machines/vm-status.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { resourcesOf, vmsOf } from '../resources/resource.ts';

type Group = ReadWorld['groups'][string];

/**
 * Whether a group with a running virtual machine may wait for its lost owner. At resiliency level 1, it waits only if
 * the cluster service crashed. A group that is starting, stopping or moving never waits.
 */
const mayWait = (world: ReadWorld, group: Group, hasCrashed: boolean): boolean => {
  const cluster = world.clusters[group.cluster];
  return (
    isolationMs(cluster, group) > 0 &&
    (hasCrashed || clusterResiliency(cluster).resiliencyLevel === 2) &&
    group.work.kind === 'none' &&
    resourcesOf(world, group).some(({ type, state }) => type === 'Virtual Machine' && state === 'Online')
  );
};

/** Whether a node's host keeps a virtual machine although the node is not a member. */
export const hasUnmonitored = (world: ReadWorld, node: NodeId): boolean =>
  world.hosts[world.nodes[node].host].vms.some((vm) => {
    const { group } = world.vms[vm];
    return group !== null && world.groups[group].unmonitored?.node === node;
  });

/** Keeps virtual machines running, unmonitored, when the cluster service ends on a host that stays on (R-1351). */
export const keepMachines = (ctx: Ctx, node: NodeId, hasCrashed: boolean): void => {
  const { world } = ctx;
  for (const vm of world.hosts[world.nodes[node].host].vms) {
    const id = world.vms[vm].group;
    if (id !== null && world.groups[id].owner === node && mayWait(world, world.groups[id], hasCrashed))
      ctx.edit('groups', id).unmonitored ??= { node, until: null };
  }
};

/** Begins a group's resiliency period. The first such group makes the node isolated. */
const beginPeriod = (ctx: Ctx, id: GroupId, node: NodeId, cause: CauseId): void => {
  const { cluster } = ctx.world.groups[id];
  const ms = isolationMs(ctx.world.clusters[cluster], ctx.world.groups[id]);
  const until = ctx.world.now + ms;
  const isolated = ctx.edit('nodes', node);
  const because =
    isolated.isolation?.because ??
    ctx.emit(
      'machinesUnmonitored',
      { node },
      { cause: ctx.emit('nodeIsolated', { node, cluster }, { cause }) },
    );
  isolated.isolation = { until: Math.max(until, isolated.isolation?.until ?? 0), because };
  const data = { seconds: ms / SECOND };
  const eventId = ctx.emit('groupUnmonitored', { group: id, node }, { data, cause: because });
  ctx.edit('groups', id).unmonitored = { node, until };
  ctx.after(ms, 'cluster.isolationEnds', { group: id }, { class: PRIORITY.quorum, cause: eventId });
};

/**
 * Returns whether a group waits for its lost owner, and begins its resiliency period if so. It waits even if the host
 * is dead, because the members cannot distinguish that from a lost connection.
 */
export const waitsForOwner = (ctx: Ctx, id: GroupId, cause: CauseId): boolean => {
  const group = ctx.world.groups[id];
  const { owner, unmonitored } = group;
  if (owner === null || !(unmonitored || mayWait(ctx.world, group, false))) return false;
  if ((unmonitored?.until ?? null) === null) beginPeriod(ctx, id, owner, cause);
  return true;
};

/** Begins the resiliency period of every unmonitored group when the cluster loses quorum (R-1354). */
export const isolateAll = (ctx: Ctx, cluster: ClusterId, cause: CauseId): void => {
  for (const id of ctx.world.clusters[cluster].groups) {
    const { unmonitored } = ctx.world.groups[id];
    if (unmonitored?.until === null) beginPeriod(ctx, id, unmonitored.node, cause);
  }
};

/**
 * Stops waiting for a group's isolated node. Unless the node has rejoined, the group's virtual machines on it are
 * turned off immediately.
 */
export const stopWaitingFor = (ctx: Ctx, id: GroupId, cause: CauseId): void => {
  const { unmonitored, cluster } = ctx.world.groups[id];
  if (!unmonitored) return;
  ctx.edit('groups', id).unmonitored = null;
  const { host, phase } = ctx.world.nodes[unmonitored.node];
  if (phase.kind === 'active' && phase.component === ctx.world.clusters[cluster].component) return;
  for (const vm of vmsOf(ctx.world, id))
    if (vmHost(ctx.world.vms[vm].phase) === host) ctx.request('vmTerminate', { vm, group: id }, cause);
  ctx.request('volumeAccess', { host }, cause);
};
