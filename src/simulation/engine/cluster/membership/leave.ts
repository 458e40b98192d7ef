/**
 * A node leaves cleanly: its groups move first, then its peers are notified directly, so no heartbeat is missed
 * (R-301).
 */
import type { CauseId, ClusterId, ComponentId, GroupId, NodeId } from '../../../domain/ids.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { releaseLun, unmount } from '../../hardware/lun.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { livingMembers } from './component.ts';
import { reweigh } from '../quorum/dynamic-quorum.ts';
import { awaitWindow } from '../groups/failback-window.ts';
import { bestTarget, coreTarget } from '../groups/failover-policy.ts';
import { beginOffline, fallbackOwnerOf } from '../groups/group.ts';
import { endService } from './membership.ts';
import { beginMove } from '../groups/move.ts';
import { isActiveNode, placedIn, vmsOf } from '../resources/resource.ts';
import { leaveForming, rediscoverCluster } from './service.ts';
import { endComponent, terminateService } from './stop.ts';
import { witnessFails } from '../quorum/witness-failure.ts';
import { whyCannotHoldWitness } from '../quorum/witness-reach.ts';
import {
  claimWitness,
  handOverWitness,
  releaseWitness,
  witnessHolder,
  witnessVotes,
} from '../quorum/witness.ts';

/** Begins to stop a node's cluster service. From this instant, the node is ineligible for any group (rule R-89). */
export const beginLeave = (ctx: Ctx, id: NodeId, cause: CauseId, evicted?: true): void => {
  const { kind } = ctx.world.nodes[id].phase;
  if (kind !== 'active' && !evicted) return stopWaiting(ctx, id, cause);
  if (kind === 'stopped') return scheduleEviction(ctx, id, cause);
  if (kind !== 'active') return evictJoiningNode(ctx, id, cause);
  if (evicted && isCutOff(ctx.world, id)) return evictCutOffNode(ctx, id, cause);
  const eventId = ctx.emit('nodeLeaving', { node: id, host: ctx.world.nodes[id].host }, { cause });
  ctx.edit('nodes', id).leaving = { since: ctx.world.now, because: eventId, ...(evicted && { evicted }) };
  ctx.after(0, 'cluster.leaveGoesOn', { node: id }, { class: PRIORITY.group, cause: eventId });
};

/** Schedules the node's removal from the configuration for the end of this instant. */
const scheduleEviction = (ctx: Ctx, id: NodeId, cause: CauseId): void =>
  ctx.after(0, 'cluster.evictNode', { node: id }, { class: PRIORITY.bookkeeping, cause });

/**
 * Whether the cluster has removed a node whose service has not noticed yet. False for a node with forced quorum, which
 * leaves normally.
 */
const isCutOff = (world: ReadWorld, id: NodeId): boolean => {
  const { phase, cluster } = world.nodes[id];
  const { component, forced } = world.clusters[cluster];
  return phase.kind === 'active' && phase.component !== component && phase.component !== forced;
};

/**
 * Evicts a node that is Down without waiting for it. The few seconds that its service would keep running are not
 * simulated.
 */
const evictCutOffNode = (ctx: Ctx, id: NodeId, cause: CauseId): void => {
  endService(ctx, id, cause, 'serviceDisowned');
  scheduleEviction(ctx, id, cause);
};

/** Evicts a node whose service is still joining or forming the cluster. */
const evictJoiningNode = (ctx: Ctx, id: NodeId, cause: CauseId): void => {
  terminateService(ctx, id, cause, 'serviceDisowned');
  scheduleEviction(ctx, id, cause);
};

/** Stops a node that is not yet a member, and so has no groups to move. */
const stopWaiting = (ctx: Ctx, id: NodeId, cause: CauseId): void => {
  stopService(ctx, id, cause);
  leaveForming(ctx, ctx.world.nodes[id].cluster, cause);
};

const stopService = (ctx: Ctx, id: NodeId, cause: CauseId): CauseId => {
  const eventId = ctx.emit('serviceLeft', { node: id, host: ctx.world.nodes[id].host }, { cause });
  const node = ctx.edit('nodes', id);
  node.phase = { kind: 'stopped', since: ctx.world.now, because: eventId, restartAt: null };
  node.leaving = null;
  node.hungUntil = null;
  node.timer = null;
  return eventId;
};

const ownedBy = (world: ReadWorld, node: NodeId): GroupId[] =>
  world.clusters[world.nodes[node].cluster].groups.filter((id) => world.groups[id].owner === node);

const isIdle = (world: ReadWorld, id: GroupId): boolean =>
  placedIn(world, world.groups[id]).every(({ state }) => state === 'Offline');

/**
 * Whether a shared volume must stay online on a leaving node. If no other node can take the volume, it goes Offline
 * last, after the virtual machines that save their state to it.
 */
const isStillNeeded = (world: ReadWorld, node: NodeId, id: GroupId): boolean =>
  world.groups[id].kind === 'csv' &&
  !isIdle(world, id) &&
  bestTarget(world, id) === null &&
  (stopsOwnMachines(world, node) ||
    ownedBy(world, node).some((other) => world.groups[other].kind === 'vm' && !isIdle(world, other)));

/** Rule: moves the remaining groups off a leaving node, and removes the node from the membership once all are settled. */
export const continueLeave: Rule<'node'> = (ctx, ids) => {
  const id = ids.node;
  const leaving = ctx.world.nodes[id]?.leaving ?? null;
  if (leaving === null) return;
  // With an Unmonitored group, the node is cut off and has not noticed yet. It cannot move anything, so it retries later.
  if (ownedBy(ctx.world, id).some((group) => ctx.world.groups[group].unmonitored))
    return ctx.after(
      timingOf(ctx.world).joinPoll,
      'cluster.leaveGoesOn',
      { node: id },
      { class: PRIORITY.group },
    );
  const waits = ownedBy(ctx.world, id).filter((group) => isStillNeeded(ctx.world, id, group));
  for (const group of ownedBy(ctx.world, id))
    if (!waits.includes(group)) sendAway(ctx, group, leaving.because);
  if (waits.length > 0 && stopsOwnMachines(ctx.world, id))
    return ctx.after(
      timingOf(ctx.world).joinPoll,
      'cluster.leaveGoesOn',
      { node: id },
      { class: PRIORITY.group },
    );
  const stays = ownedBy(ctx.world, id).some(
    (group) => ctx.world.groups[group].work.kind !== 'none' || !isIdle(ctx.world, group),
  );
  if (!stays) depart(ctx, id, leaving.because);
};

/**
 * Moves a group to the best possible node, or takes it Offline if there is none. Either way, its virtual machines
 * follow their offline action.
 */
const sendAway = (ctx: Ctx, id: GroupId, cause: CauseId): void => {
  const { work, kind, cluster, owner } = ctx.world.groups[id];
  if (work.kind !== 'none' && work.kind !== 'comingOnline') return;
  if (vmsOf(ctx.world, id).some((vm) => ctx.world.vms[vm].queued)) return;
  const best = bestTarget(ctx.world, id);
  const to = kind === 'core' ? coreTarget(ctx.world, cluster, owner, best) : best;
  ctx.edit('groups', id).heldFailure = null;
  if (to !== null) beginMove(ctx, id, to, 'leave', cause);
  else if (!isIdle(ctx.world, id)) beginOffline(ctx, id, null, 'leave', cause);
};

/**
 * Whether a host that is shutting down still has unclustered virtual machines on shared volumes. It keeps the volumes
 * until they have stopped (R-1404).
 */
const stopsOwnMachines = (world: ReadWorld, node: NodeId): boolean => {
  const { goingDown, vms } = world.hosts[world.nodes[node].host];
  const needsVolume = ({ group, luns }: ReadWorld['vms'][string]) =>
    group === null && luns.some((lun) => world.luns[lun].kind !== 'plain');
  return goingDown !== null && vms.some((vm) => needsVolume(world.vms[vm]));
};

/**
 * Removes a leaving node from the membership without a regroup, and recounts the votes. Retries later if the membership
 * is not stable. Under dynamic quorum, the node passes its vote on (R-1323).
 */
const depart = (ctx: Ctx, id: NodeId, cause: CauseId): void => {
  const { phase, cluster, leaving } = ctx.world.nodes[id];
  if (phase.kind !== 'active') return;
  const { component, forced } = ctx.world.clusters[cluster];
  if (leaving?.evicted && isCutOff(ctx.world, id)) return evictCutOffNode(ctx, id, leaving.because);
  if (forced === phase.component && forced !== component) return departForced(ctx, id, forced, cause);
  const isStable = component === phase.component && ctx.world.components[component].phase.kind === 'stable';
  if (!isStable || stopsOwnMachines(ctx.world, id))
    return ctx.after(
      timingOf(ctx.world).joinPoll,
      'cluster.leaveGoesOn',
      { node: id },
      { class: PRIORITY.group },
    );
  const eventId = stopService(ctx, id, leaving?.because ?? cause);
  ctx.edit('clusters', cluster).epoch += 1;
  forgetMember(ctx, component, id);
  if (livingMembers(ctx.world, component).length === 0) {
    releaseStorage(ctx, id);
    if (leaving?.evicted)
      ctx.emit('nodeNotEvicted', { host: ctx.world.nodes[id].host, cluster }, { cause: eventId });
    return endComponent(ctx, component, eventId);
  }
  for (const group of ownedBy(ctx.world, id)) reassignOfflineGroup(ctx, group);
  passWitness(ctx, cluster, id, eventId);
  reweigh(ctx, cluster, eventId);
  releaseStorage(ctx, id);
  if (leaving?.evicted) return scheduleEviction(ctx, id, eventId);
  ctx.after(0, 'cluster.countAgain', { cluster }, { class: PRIORITY.quorum, cause: eventId });
  // A joining node that could not reach this one may be able to join now (rule R-15).
  rediscoverCluster(ctx, cluster, eventId);
};

/**
 * Stops a node that runs with forced quorum while another membership has quorum. Such a node owns no groups, so the
 * clustered virtual machines still on it are first stopped by their offline action (F-40).
 */
const departForced = (ctx: Ctx, id: NodeId, component: ComponentId, cause: CauseId): void => {
  const { leaving, host } = ctx.world.nodes[id];
  const running = ctx.world.hosts[host].vms.filter((vm) => ctx.world.vms[vm].group !== null);
  for (const vm of running) ctx.request('vmStop', { vm }, leaving?.because ?? cause);
  if (running.length > 0)
    return ctx.after(
      timingOf(ctx.world).joinPoll,
      'cluster.leaveGoesOn',
      { node: id },
      { class: PRIORITY.group },
    );
  const eventId = stopService(ctx, id, leaving?.because ?? cause);
  forgetMember(ctx, component, id);
  releaseStorage(ctx, id);
  if (livingMembers(ctx.world, component).length === 0) endComponent(ctx, component, eventId);
  if (leaving?.evicted) scheduleEviction(ctx, id, eventId);
};

/** Unmounts a node's cluster disks and releases its reservations and the witness, as a clean stop does. */
const releaseStorage = (ctx: Ctx, id: NodeId): void => {
  const { cluster } = ctx.world.nodes[id];
  if (witnessHolder(ctx.world, cluster) === id) releaseWitness(ctx, cluster);
  for (const lun of ctx.world.hosts[ctx.world.nodes[id].host].mounted.slice()) {
    if (ctx.world.luns[lun].cluster === null) continue;
    unmount(ctx, lun);
    releaseLun(ctx, lun);
  }
};

const forgetMember = (ctx: Ctx, id: ComponentId, gone: NodeId): void => {
  const component = ctx.edit('components', id);
  component.members = component.members.filter((member) => member !== gone);
  component.silences = component.silences
    .map((silence) => ({ ...silence, by: silence.by.filter((member) => member !== gone) }))
    .filter(({ node, by }) => node !== gone && by.length > 0);
};

/** Gives an Offline group another member as its nominal owner, without starting it. */
const reassignOfflineGroup = (ctx: Ctx, id: GroupId): void => {
  const group = ctx.edit('groups', id);
  group.owner = fallbackOwnerOf(ctx.world, group.cluster);
  group.lastOwner = group.owner;
  awaitWindow(ctx, ctx.world.groups[id], ctx.cause);
};

/**
 * Hands the witness to another member without interruption (rule R-46). A claim in progress is restarted by that
 * member.
 */
const passWitness = (ctx: Ctx, cluster: ClusterId, from: NodeId, cause: CauseId): void => {
  const { witness, coreGroup, component } = ctx.world.clusters[cluster];
  const { owner } = ctx.world.groups[coreGroup];
  const to = isActiveNode(ctx.world, owner) ? owner : fallbackOwnerOf(ctx.world, cluster);
  if (witness === null || to === null) return;
  if (ctx.world.resources[witness].state === 'OnlinePending') return claimWitness(ctx, cluster, to, cause);
  if (!witnessVotes(ctx.world, cluster) || witnessHolder(ctx.world, cluster) !== from) return;
  const able = [to, ...livingMembers(ctx.world, component!)].find(
    (node) => whyCannotHoldWitness(ctx.world, cluster, node) === null,
  );
  if (able === undefined) witnessFails(ctx, cluster, cause);
  else handOverWitness(ctx, cluster, able);
};
