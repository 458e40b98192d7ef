/**
 * Moves and starts groups: resources go offline (dependents first), ownership changes, and they come online
 * (dependencies first). `advance` does whatever a group's work currently allows, and every completed step calls it
 * again. Starting and stopping a VM is requested from the level above.
 */
import type { CauseId, ClusterId, GroupId, NodeId, ResourceId } from '../../../domain/ids.ts';
import type { Group, GroupWork, MoveReason } from '../../../domain/records/groups.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { releaseLun, unmount } from '../../hardware/lun.ts';
import { livingMembers } from '../membership/component.ts';
import { awaitWindow } from './failback-window.ts';
import { allMayRunOn, coreTarget, firstFit, nodeList, startsAfter } from './failover-policy.ts';
import { startOnline } from '../resources/online.ts';
import { overtake } from './overtaken.ts';
import { receiver, untried } from './receiver.ts';
import {
  isActiveNode,
  isPending,
  isStray,
  paced,
  placedIn,
  resourcesOf,
  setState,
} from '../resources/resource.ts';

const stateOf = (world: ReadWorld, id: ResourceId) => world.resources[id].state;

/**
 * Whether a group is on hold, because of a regroup or arbitration (rule R-33) or because it is unmonitored. Operations
 * in progress continue, but nothing starts and no owner changes.
 */
export const isFrozen = (world: ReadWorld, group: GroupId): boolean => {
  if (world.groups[group].unmonitored) return true;
  const { component } = world.clusters[world.groups[group].cluster];
  return component !== null && world.components[component].phase.kind !== 'stable';
};

export const setWork = (ctx: Ctx, id: GroupId, work: GroupWork): Group => {
  const group = ctx.edit('groups', id);
  group.work = work;
  group.timer = null;
  // New work cancels a pending retry.
  group.retryAt = null;
  if (work.kind !== 'none') group.stranded = false;
  return group;
};

/** Does what the group's work allows at this instant. */
export const advance = (ctx: Ctx, id: GroupId): void => {
  const group = ctx.world.groups[id];
  const { work, retryAt } = group;
  if (work.kind === 'goingOffline') takeOffline(ctx, group, work);
  if (work.kind === 'comingOnline') bringOnline(ctx, group);
  if (work.kind !== 'none') return;
  scheduleFailbackCheck(ctx, group);
  if (retryAt !== null) startRest(ctx, group);
};

// ------------------------------------------------------------------------------------------------ going offline

/** Starts a planned or failure-caused move, or takes the group offline where it is (`to` null). */
export const beginOffline = (
  ctx: Ctx,
  id: GroupId,
  to: NodeId | null,
  reason: MoveReason | 'admin',
  cause: CauseId,
): void => {
  const eventId = ctx.emit(
    'groupGoingOffline',
    { group: id, node: ctx.world.groups[id].owner ?? undefined },
    { cause },
  );
  setWork(ctx, id, { kind: 'goingOffline', to, reason }).because = eventId;
  if (!isFrozen(ctx.world, id))
    ctx.after(0, 'cluster.advance', { group: id }, { class: PRIORITY.group, cause: eventId });
};

type AsRead = ReadWorld['groups'][string];
type ResourceAsRead = ReadWorld['resources'][string];

const takeOffline = (
  ctx: Ctx,
  group: AsRead,
  { to, reason }: Extract<GroupWork, { kind: 'goingOffline' }>,
): void => {
  const { id } = group;
  const resources = placedIn(ctx.world, group);
  for (let moved = true; moved;) {
    moved = false;
    for (const resource of resources) {
      if (resource.state === 'Offline' || resource.state === 'OfflinePending') continue;
      if (hasActiveDependent(resources, resource)) continue;
      moved = startOffline(ctx, group, resource) || moved;
    }
  }
  for (const { state } of resources) if (state !== 'Offline') return;
  if (to === null && (reason === 'return' || reason === 'leave')) return strand(ctx, id, reason, ctx.cause);
  if (to === null || reason === 'admin') {
    settleOffline(ctx, id, group.because);
  } else {
    changeOwner(ctx, id, to, reason, ctx.cause);
  }
};

/** Whether a resource has a dependent that is not yet Offline. */
const hasActiveDependent = (resources: readonly ResourceAsRead[], resource: ResourceAsRead): boolean => {
  for (const other of resources)
    if (other.state !== 'Offline' && other !== resource && other.dependsOn.includes(resource.id)) return true;
  return false;
};

/** Begins to take a resource offline. Returns true if it is Offline immediately. */
const startOffline = (ctx: Ctx, of: AsRead, { id, type, state, vm, hungUntil }: ResourceAsRead): boolean => {
  const group = of.id;
  const t = timingOf(ctx.world);
  if (type === 'Virtual Machine') {
    if (state === 'Failed') {
      setState(ctx, id, 'Offline', ctx.cause);
      return true;
    }
    setState(ctx, id, 'OfflinePending', ctx.cause, hungUntil).hungUntil = hungUntil;
    // If a health check hangs, the request waits behind it until the resource monitor is terminated (F-30).
    if (hungUntil === null) ctx.request('vmOffline', { resource: id, vm: vm!, group });
    return false;
  }
  if (state !== 'Online') {
    setState(ctx, id, 'Offline', ctx.cause);
    return true;
  }
  const fixed =
    type === 'Physical Disk'
      ? t.diskOffline
      : type === 'Virtual Machine Configuration'
        ? t.configurationOffline
        : t.otherOffline;
  const ms = paced(of, fixed);
  setState(ctx, id, 'OfflinePending', ctx.cause, ctx.world.now + ms);
  ctx.after(
    ms,
    'cluster.resourceOffline',
    { resource: id, group },
    { class: PRIORITY.resource, owner: { kind: 'resources', id } },
  );
  return false;
};

/** Rule: a disk, configuration or name has gone offline. */
export const resourceOffline: Rule<'resource'> = (ctx, ids) => {
  const resource = ctx.world.resources[ids.resource];
  const node = ctx.world.groups[resource.group].owner ?? undefined;
  let cause = ctx.cause;
  if (resource.lun !== null) {
    cause = ctx.emit('diskOffline', {
      lun: resource.lun,
      host: ctx.world.luns[resource.lun].mountedOn ?? undefined,
      group: resource.group,
    });
    unmount(ctx, resource.lun);
    releaseLun(ctx, resource.lun);
  } else if (resource.vm !== null) {
    const managed = node === undefined || ctx.world.hosts[ctx.world.nodes[node].host].vmms === 'running';
    const eventName = managed ? 'configurationOffline' : 'configurationForcedOff';
    cause = ctx.emit(eventName, { vm: resource.vm, node, group: resource.group });
  }
  resourceIsOffline(ctx, resource.id, cause);
};

/** Marks a resource Offline and advances its group. Called by the code that took the resource offline. */
export const resourceIsOffline = (ctx: Ctx, id: ResourceId, because: CauseId): void => {
  if (isStray(ctx.world, id)) return;
  const { group } = setState(ctx, id, 'Offline', because);
  ctx.after(0, 'cluster.advance', { group }, { class: PRIORITY.group, cause: because });
};

// ------------------------------------------------------------------------------------------------ changing owner

/** Returns how long the database update of an ownership change takes. Extra LUNs and nodes make it longer. */
export const ownershipMs = (world: ReadWorld, group: AsRead): number => {
  const t = timingOf(world);
  let luns = 0;
  for (const { lun } of resourcesOf(world, group)) if (lun !== null) luns += 1;
  return (
    t.ownership +
    t.perExtraLun * Math.max(0, luns - 1) +
    t.perExtraNode * Math.max(0, world.clusters[group.cluster].nodes.length - 2)
  );
};

export const changeOwner = (ctx: Ctx, id: GroupId, to: NodeId, reason: MoveReason, cause: CauseId): void => {
  const group = ctx.world.groups[id];
  const ms = paced(group, ownershipMs(ctx.world, group));
  setWork(ctx, id, { kind: 'changingOwner', to, since: ctx.world.now, until: ctx.world.now + ms, reason });
  ctx.after(
    ms,
    'cluster.ownerChanges',
    { group: id, node: to },
    { class: PRIORITY.group, owner: { kind: 'groups', id }, cause },
  );
};

/** Rule: completes an ownership change. While quorum is being decided, it waits for the decision. */
export const ownerChanges: Rule<'group'> = (ctx, ids) => {
  const id = ids.group;
  const group = ctx.world.groups[id];
  if (group.work.kind !== 'changingOwner' || isFrozen(ctx.world, id)) return;
  const { reason } = group.work;
  const from = group.owner;
  const to = receiver(ctx.world, id, group.work.to, reason);
  if (to === null) return strand(ctx, id, reason, ctx.cause);
  const edited = ctx.edit('groups', id);
  edited.owner = to;
  edited.lastOwner = to;
  for (const { id: resource, restartTimes } of resourcesOf(ctx.world, group))
    if (restartTimes.length > 0) ctx.edit('resources', resource).restartTimes = [];
  const eventId = ctx.emit('groupOwnerChanged', { group: id, node: to });
  edited.because = eventId;
  if (group.kind === 'core')
    ctx.after(
      0,
      'cluster.witnessFollows',
      { group: id, node: to },
      { class: PRIORITY.resource, cause: eventId },
    );
  if (from !== null) noteLeaving(ctx, from);
  awaitWindow(ctx, group, eventId);
  const idle = placedIn(ctx.world, group).every(({ wanted }) => !wanted);
  if (reason === 'idleMove' || idle) return settleOffline(ctx, id, eventId);
  if (!startsAfter(group, reason)) return leaveOffline(ctx, id, eventId);
  beginOnline(ctx, id, reason, eventId);
};

/** Ends the work of a group that stays Offline after a move or an offline request. */
const settleOffline = (ctx: Ctx, id: GroupId, cause: CauseId): void => {
  settleGroup(ctx, id);
  ctx.edit('groups', id).because = ctx.emit('groupOffline', { group: id }, { cause });
};

/** Wakes a leaving node, which waits for its groups, after one of them has settled or moved away. */
export const noteLeaving = (ctx: Ctx, node: NodeId | null): void => {
  if (node !== null && ctx.world.nodes[node].leaving !== null)
    ctx.after(0, 'cluster.leaveGoesOn', { node }, { class: PRIORITY.group });
};

const keepOffline = (ctx: Ctx, group: AsRead): void => {
  for (const resource of placedIn(ctx.world, group)) ctx.edit('resources', resource.id).wanted = false;
};

/** Leaves a group Offline on its owner until an administrator starts it. */
export const leaveOffline = (ctx: Ctx, id: GroupId, cause: CauseId): void => {
  settleGroup(ctx, id);
  const group = ctx.edit('groups', id);
  keepOffline(ctx, group);
  group.because = ctx.emit('groupNotStarted', { group: id, node: group.owner ?? undefined }, { cause });
};

/**
 * Returns the nominal owner of an Offline group: the lowest-numbered member that is Up, else a Paused one, else one
 * that is leaving or hung.
 */
export const fallbackOwnerOf = (
  world: ReadWorld,
  cluster: ClusterId,
  chosen: NodeId | null = null,
): NodeId | null => {
  const { component } = world.clusters[cluster];
  if (component === null) return null;
  return coreTarget(world, cluster, null, chosen) ?? livingMembers(world, component)[0] ?? null;
};

/**
 * Leaves a group that no node can take Offline, under a nominal owner, until a node becomes eligible (rule R-78). This
 * ends the episode, so a node that was only excluded as already tried can take the group immediately. `reason` decides
 * whether the group starts there automatically: a node that leaves cleanly is not a failover.
 */
export const strand = (ctx: Ctx, id: GroupId, reason: MoveReason, cause: CauseId): void => {
  const starts = startsAfter(ctx.world.groups[id], reason);
  settleGroup(ctx, id);
  const group = ctx.edit('groups', id);
  const to = firstFit(ctx.world, id, nodeList(ctx.world, id));
  if (to !== null) return changeOwner(ctx, id, to, starts ? 'placement' : reason, cause);
  if (!starts) keepOffline(ctx, group);
  group.owner = fallbackOwnerOf(ctx.world, group.cluster);
  group.stranded = true;
  group.because = ctx.emit('groupStranded', { group: id }, { cause });
  overtake(ctx, id, group.because);
};

// ------------------------------------------------------------------------------------------------ coming online

/** Clears a group's work and ends its failover episode (rule R-73). */
export const settleGroup = (ctx: Ctx, id: GroupId): void => {
  const group = setWork(ctx, id, { kind: 'none' });
  if (group.tried.length > 0) group.tried = [];
  group.cameFrom = null;
  group.pace = 1;
  noteLeaving(ctx, group.owner);
  scheduleFailbackCheck(ctx, group);
};

/**
 * Schedules the failback of a group that was busy when it was due. Like an action, it runs after everything
 * else has settled.
 */
const scheduleFailbackCheck = (ctx: Ctx, group: AsRead): void => {
  awaitWindow(ctx, group, ctx.cause);
  if (group.failbackDue)
    ctx.after(0, 'cluster.failbackLook', { group: group.id }, { class: PRIORITY.action });
};

/** Begins the online sequence (event 1200). It waits for a pending quorum decision (rule R-33). */
export const beginOnline = (
  ctx: Ctx,
  id: GroupId,
  reason: Extract<GroupWork, { kind: 'comingOnline' }>['reason'],
  cause: CauseId,
): void => {
  const { owner } = setWork(ctx, id, { kind: 'comingOnline', reason });
  // An owner that has died undetected starts nothing.
  if (!isActiveNode(ctx.world, owner)) return;
  const eventId = ctx.emit('groupGoingOnline', { group: id, node: owner }, { cause });
  if (!isFrozen(ctx.world, id))
    ctx.after(0, 'cluster.advance', { group: id }, { class: PRIORITY.group, cause: eventId });
};

/** Whether an Offline resource should be Online and all its dependencies are Online. */
const isStartable = (
  resources: readonly ResourceAsRead[],
  { wanted, state, dependsOn }: ResourceAsRead,
): boolean => {
  if (!wanted || state !== 'Offline') return false;
  for (const other of resources) if (other.state !== 'Online' && dependsOn.includes(other.id)) return false;
  return true;
};

/** Starts the resources that do not depend on the failed one, after the cluster has given up on the group. */
const startRest = (ctx: Ctx, group: AsRead): void => {
  const { owner } = group;
  if (!isActiveNode(ctx.world, owner) || ctx.world.nodes[owner].paused) return;
  const resources = placedIn(ctx.world, group);
  for (const resource of resources) if (isStartable(resources, resource)) startOnline(ctx, group, resource);
};

const bringOnline = (ctx: Ctx, group: AsRead): void => {
  const { id } = group;
  if (!isActiveNode(ctx.world, group.owner)) return;
  const resources = placedIn(ctx.world, group);
  let mayStart = group.kind === 'core';
  for (const resource of resources) {
    if (!isStartable(resources, resource)) continue;
    // The owner may have been paused (I-13) or removed from the possible owners (I-14) meanwhile.
    mayStart ||= !ctx.world.nodes[group.owner].paused && allMayRunOn(ctx.world, resources, group.owner);
    if (!mayStart) return leaveNode(ctx, id);
    startOnline(ctx, group, resource);
  }
  let left = 0;
  for (const resource of resources) {
    if (!resource.wanted || resource.state === 'Online') continue;
    if (!isLeft(resource) || group.heldFailure !== null) return;
    left += 1;
  }
  const witness = group.kind === 'core' ? witnessWaits(ctx.world, group.cluster) : null;
  if (left > 0 || witness === 'left') return endIncomplete(ctx, id);
  settleGroup(ctx, id);
  if (witness === null) emitOnline(ctx, id);
};

const AS_A_WHOLE = { data: { but: '' } };
const IN_PART = { data: { but: ', except for resources that an administrator took offline' } };

/** Emits event 1201. A resource that was deliberately taken offline stays Offline on any node. */
const emitOnline = (ctx: Ctx, id: GroupId): void => {
  const group = ctx.world.groups[id];
  const whole = resourcesOf(ctx.world, group).every(({ state }) => state === 'Online');
  const how = whole ? AS_A_WHOLE : IN_PART;
  ctx.edit('groups', id).because = ctx.emit('groupOnline', { group: id, node: group.owner! }, how);
};

/**
 * Returns null if the witness is Online or absent, `left` if it is Failed until a retry, and otherwise `tried`. Group
 * operations skip the witness, but the Cluster Group is not Online without it.
 */
const witnessWaits = (world: ReadWorld, cluster: ClusterId): 'tried' | 'left' | null => {
  const { witness, witnessFailure } = world.clusters[cluster];
  if (witness === null || stateOf(world, witness) === 'Online') return null;
  return witnessFailure !== null && witnessFailure.retryAt !== null ? 'left' : 'tried';
};

/** Reports the Cluster Group Online if it was only waiting for the witness. */
export const witnessCompletes = (ctx: Ctx, id: GroupId): void => {
  const group = ctx.world.groups[id];
  const complete = placedIn(ctx.world, group).every(({ state }) => state === 'Online');
  if (complete && group.work.kind === 'none' && isActiveNode(ctx.world, group.owner)) emitOnline(ctx, id);
};

/** Whether no operation is in progress for a resource: its policy leaves it Failed, or it depends on such a resource. */
const isLeft = ({ state, timer, retryAt }: ReadWorld['resources'][string]): boolean =>
  state === 'Offline' || (state === 'Failed' && (timer === null || retryAt !== null));

/**
 * Ends the online sequence with some resources not Online (rule R-76). The episode continues, so no node is tried twice
 * (rule R-73).
 */
const endIncomplete = (ctx: Ctx, id: GroupId): void => {
  const group = setWork(ctx, id, { kind: 'none' });
  group.cameFrom = null;
  group.pace = 1;
  group.because = ctx.emit('groupIncomplete', { group: id, node: group.owner! });
  noteLeaving(ctx, group.owner);
  scheduleFailbackCheck(ctx, group);
};

/** Moves a group off an owner that may not start it, or takes it Offline if no other node can. */
const leaveNode = (ctx: Ctx, id: GroupId): void => {
  const group = ctx.world.groups[id];
  if (placedIn(ctx.world, group).some(({ state }) => isPending(state))) return;
  const to = firstFit(ctx.world, id, untried(ctx.world, id, group.owner));
  const clean = resourcesOf(ctx.world, group).every(({ state }) => state === 'Offline');
  if (to === null && clean) return strand(ctx, id, 'return', ctx.cause);
  beginOffline(ctx, id, to, 'return', ctx.cause);
};

/** Rule: continues a group's work. */
export const advanceGroup: Rule<'group'> = (ctx, ids) => advance(ctx, ids.group);

/** Places the stranded groups, which no node could take (rule R-78). Called when a node becomes eligible. */
export const placeStranded = (ctx: Ctx, cluster: ReadWorld['clusters'][string], cause: CauseId): void => {
  for (const id of cluster.groups) {
    if (!ctx.world.groups[id].stranded) continue;
    const to = firstFit(ctx.world, id, nodeList(ctx.world, id));
    if (to === null) continue;
    ctx.edit('groups', id).stranded = false;
    changeOwner(ctx, id, to, 'placement', cause);
  }
};
