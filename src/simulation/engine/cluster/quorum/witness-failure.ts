/**
 * Recovery from a failure of only the witness (F-14): it is restarted, tried on the other nodes, and then retried at
 * long intervals.
 */
import { witnessKind } from '../../../domain/clusters/quorum.ts';
import type { CauseId, ClusterId, NodeId } from '../../../domain/ids.ts';
import { MINUTE } from '../../../domain/units.ts';
import { VERSIONS } from '../../../domain/versions/versions.ts';
import { hasWayToShare } from '../../hardware/witness-share.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { budgetIsSpent, failOverTo, emitGivenUp } from '../groups/failover-budget.ts';
import { candidatesAfter } from '../groups/failover-policy.ts';
import { isFrozen } from '../groups/group.ts';
import { nextLooksAliveAt } from '../resources/looks-alive.ts';
import { votesOf } from './quorum.ts';
import { recount } from './recount.ts';
import { isActiveNode, setState } from '../resources/resource.ts';
import { quorumLost } from '../membership/stop.ts';
import {
  claimWitness,
  handOverWitness,
  releaseWitness,
  whyNotWon,
  witnessHolder,
  witnessNameIn,
  witnessOnline,
  witnessReachedBy,
  witnessStallMs,
} from './witness.ts';
import { NOT_RESERVED, reachesWitness, unreachedText, whyCannotHoldWitness } from './witness-reach.ts';

const RESTART_PERIOD_MS = 15 * MINUTE;
/** The default of WitnessRestartInterval in every version. */
const SHARE_RETRY_MS = 15 * MINUTE;
const LOST = { disk: 'witnessLost', share: 'shareWitnessLost', cloud: 'cloudWitnessLost' } as const;

const witnessOf = (world: ReadWorld, id: ClusterId) => {
  const { witness } = world.clusters[id];
  return witness === null ? null : world.resources[witness];
};

/** Rule: the share stops responding. Its owner notices at the next health check (rule R-47). */
export const shareGone: Rule<'cluster'> = (ctx, ids) => {
  const witness = witnessOf(ctx.world, ids.cluster);
  if (witness?.state !== 'Online' || witness.lun !== null) return;
  ctx.after(
    nextLooksAliveAt(witness.since, ctx.world.now) - ctx.world.now,
    'cluster.lookAtWitness',
    { cluster: ids.cluster, resource: witness.id },
    { class: PRIORITY.resource },
  );
};

/** Rule: a host has lost a link, which may have been its route to a file share witness or to Azure (R-1680). */
export const shareLinkLost: Rule = (ctx) => {
  const { world } = ctx;
  for (const { id, nodes } of allOf(world.clusters))
    if (
      witnessOf(world, id)?.lun === null &&
      nodes.some((it) => !hasWayToShare(world, id, world.nodes[it].host))
    )
      shareGone(ctx, { cluster: id });
};

/**
 * Rule: the health check fails the witness if its owner cannot reach it. A dead owner checks nothing; the next quorum
 * decision then finds the failure.
 */
export const checkWitness: Rule<'cluster'> = (ctx, ids) => {
  const id = ids.cluster;
  const witness = witnessOf(ctx.world, id);
  const holder = witnessHolder(ctx.world, id);
  if (witness?.id !== ids.resource || witness?.state !== 'Online') return;
  if (!isActiveNode(ctx.world, holder) || reachesWitness(ctx.world, id, holder)) return;
  witnessFails(ctx, id, ctx.cause);
};

/** Rule: the background claim completes. If the claiming node has died, the next quorum decision handles the witness. */
export const witnessClaimed: Rule<'cluster' | 'node'> = (ctx, ids) => {
  const id = ids.cluster;
  if (!isActiveNode(ctx.world, ids.node)) return;
  const { component, nodes } = ctx.world.clusters[id];
  // Nodes that are forming the cluster beside a forced node got the witness first, so this claim starts over (rule R-44).
  if (nodes.some((node) => ctx.world.nodes[node].phase.kind === 'forming'))
    return claimWitness(ctx, id, ids.node, ctx.cause);
  const members = component === null ? [] : ctx.world.components[component].members;
  if (whyNotWon(ctx.world, id, members) !== null) return witnessFails(ctx, id, ctx.cause);
  witnessOnline(ctx, id, witnessReachedBy(ctx.world, id, [ids.node, ...members])!, ctx.cause);
};

/** Marks the witness as Failed after a failed health check or online attempt, and schedules a recount and its recovery. */
export const witnessFails = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const { witness, coreGroup, quorumModel } = ctx.world.clusters[id];
  const { owner } = ctx.world.groups[coreGroup];
  const node = owner ?? undefined;
  const kind = witnessKind(quorumModel) ?? 'disk';
  const wasOnline = ctx.world.resources[witness!].state === 'Online';
  const failed = ctx.emit(
    'resourceFailed',
    { resource: witness!, group: coreGroup, node },
    {
      data: {
        reason: (owner && whyCannotHoldWitness(ctx.world, id, owner)) ?? unreachedText(ctx.world, id, owner),
      },
      cause,
    },
  );
  const eventName = wasOnline ? LOST[kind] : kind === 'share' ? 'shareWitnessNotOnline' : null;
  const eventId =
    eventName === null
      ? failed
      : ctx.emit(eventName, { cluster: id, resource: witness!, node }, { cause: failed });
  setState(ctx, witness!, 'Failed', eventId);
  releaseWitness(ctx, id);
  const cluster = ctx.edit('clusters', id);
  if (cluster.witnessFailure === null) {
    cluster.witnessFailure = { since: ctx.world.now, tried: [], retryAt: null, stopsAt: null };
    if (quorumModel === 'DO' && cluster.forced !== cluster.component) startDeathTimer(ctx, id, eventId);
  }
  ctx.after(0, 'cluster.countAgain', { cluster: id }, { class: PRIORITY.quorum, cause: eventId });
  ctx.after(
    0,
    'cluster.witnessGoesOn',
    { cluster: id },
    { class: PRIORITY.resource, owner: { kind: 'resources', id: witness! }, cause: eventId },
  );
};

/** Rule: recounts the votes, for example after the witness has lost its vote (rule R-40). */
export const countAgain: Rule<'cluster'> = (ctx, ids) => recount(ctx, ids.cluster, ctx.cause);

// ---------------------------------------------------------------------------------------- restart, other nodes

/**
 * Rule: restarts the witness once in place, then tries the other nodes. Nothing starts while quorum is being decided
 * (rule R-33).
 */
export const continueWitnessRecovery: Rule<'cluster'> = (ctx, ids) => {
  const id = ids.cluster;
  const { witness, coreGroup } = ctx.world.clusters[id];
  if (isFrozen(ctx.world, coreGroup)) return;
  const resource = ctx.edit('resources', witness!);
  resource.restartTimes = resource.restartTimes.filter((at) => at > ctx.world.now - RESTART_PERIOD_MS);
  if (resource.restartTimes.length > 0) return tryNextNodeOrGiveUp(ctx, id, ctx.cause);
  resource.restartTimes = [ctx.world.now];
  restartIn(ctx, id, timingOf(ctx.world).restartDelay, ctx.cause);
};

const restartIn = (ctx: Ctx, id: ClusterId, ms: number, cause: CauseId): void => {
  const resource = ctx.world.clusters[id].witness!;
  ctx.after(
    ms,
    'cluster.restartWitness',
    { cluster: id, resource },
    { class: PRIORITY.resource, owner: { kind: 'resources', id: resource }, cause },
  );
};

/** Rule: restarts the witness in place. If a quorum decision is pending, that decision resumes the restart. */
export const restartWitness: Rule<'cluster'> = (ctx, ids) => {
  const { coreGroup } = ctx.world.clusters[ids.cluster];
  const { owner } = ctx.world.groups[coreGroup];
  if (isFrozen(ctx.world, coreGroup) || !isActiveNode(ctx.world, owner)) return;
  const eventId = ctx.emit('resourceRestarting', { resource: ids.resource, node: owner, group: coreGroup });
  attemptWitnessOnline(ctx, ids.cluster, owner, eventId);
};

export const attemptWitnessOnline = (ctx: Ctx, id: ClusterId, node: NodeId, cause: CauseId): void => {
  const { witness } = ctx.world.clusters[id];
  const t = timingOf(ctx.world);
  const online = ctx.world.resources[witness!].lun === null ? t.otherOnline : t.diskOnline;
  const ms =
    whyCannotHoldWitness(ctx.world, id, node) === null
      ? online + witnessStallMs(ctx.world, id)
      : t.failedOnline;
  setState(ctx, witness!, 'OnlinePending', cause, ctx.world.now + ms);
  ctx.after(
    ms,
    'cluster.witnessTried',
    { cluster: id, resource: witness!, node },
    { class: PRIORITY.resource, owner: { kind: 'resources', id: witness! }, cause },
  );
};

/** Rule: an attempt to bring the witness online succeeds or fails. */
export const witnessTried: Rule<'node' | 'cluster'> = (ctx, ids) => {
  if (!isActiveNode(ctx.world, ids.node)) return;
  if (whyCannotHoldWitness(ctx.world, ids.cluster, ids.node) !== null)
    return witnessFails(ctx, ids.cluster, ctx.cause);
  const first = ctx.world.clusters[ids.cluster].witnessFailure === null;
  witnessOnline(ctx, ids.cluster, ids.node, ctx.cause, first);
};

/** Moves the Cluster Group to a node where the witness has not been tried. If there is none, waits for the next retry. */
const tryNextNodeOrGiveUp = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const { coreGroup, component, nodes } = ctx.world.clusters[id];
  const { owner, work } = ctx.world.groups[coreGroup];
  const from = owner!;
  // The group is already moving because of its address or name, and the witness is tried where it arrives.
  if (work.kind === 'changingOwner' || (work.kind === 'goingOffline' && work.to !== null)) return;
  ctx.edit('groups', coreGroup).tried = [];
  const { tried } = ctx.edit('clusters', id).witnessFailure!;
  tried.push(from);
  const { members } = ctx.world.components[component!];
  const left = candidatesAfter(nodes, from).filter(
    (node) =>
      members.includes(node) &&
      isActiveNode(ctx.world, node) &&
      ctx.world.nodes[node].leaving === null &&
      !tried.includes(node),
  );
  const target = left.find((node) => !ctx.world.nodes[node].paused) ?? left[0];
  const spent = budgetIsSpent(ctx, coreGroup);
  const refused = whyCannotHoldWitness(ctx.world, id, from) === NOT_RESERVED;
  const reason = refused
    ? 'the storage array does not support persistent reservations'
    : 'no node can reach the witness';
  if (target === undefined) return giveUp(ctx, id, reason, cause);
  if (spent) return giveUp(ctx, id, 'its failover threshold was reached', cause);
  failOverTo(ctx, coreGroup, target, cause);
};

/**
 * Rule: the Cluster Group has a new owner. An Online witness follows without interruption if that node can hold
 * it. A Failed witness is tried there, unless it is waiting for its retry interval.
 */
export const updateWitnessOwner: Rule<'group' | 'node'> = (ctx, ids) => {
  const id = ctx.world.groups[ids.group].cluster;
  const witness = witnessOf(ctx.world, id);
  const { witnessFailure } = ctx.world.clusters[id];
  if (witness === null || !isActiveNode(ctx.world, ids.node)) return;
  if (witness.state === 'Online') return moveWitnessTo(ctx, id, ids.node);
  if (witness.state === 'Failed' && witnessFailure?.retryAt === null)
    attemptWitnessOnline(ctx, id, ids.node, ctx.cause);
};

const moveWitnessTo = (ctx: Ctx, id: ClusterId, to: NodeId): void => {
  if (witnessHolder(ctx.world, id) === to) return;
  if (whyCannotHoldWitness(ctx.world, id, to) === null) handOverWitness(ctx, id, to);
  else witnessFails(ctx, id, ctx.cause);
};

const giveUp = (ctx: Ctx, id: ClusterId, reason: string, cause: CauseId): void => {
  const { witness, coreGroup, os } = ctx.world.clusters[id];
  const witnessRetryMs =
    ctx.world.resources[witness!].lun === null ? SHARE_RETRY_MS : VERSIONS[os].witnessDiskRetryMs;
  const eventId = emitGivenUp(ctx, coreGroup, reason, witnessRetryMs, cause);
  ctx.edit('clusters', id).witnessFailure!.retryAt = ctx.world.now + witnessRetryMs;
  ctx.after(
    witnessRetryMs,
    'cluster.retryWitness',
    { cluster: id },
    { class: PRIORITY.resource, owner: { kind: 'resources', id: witness! }, cause: eventId },
  );
};

// ------------------------------------------------------------------------------------------------ trying again

/** Rule: the witness's retry interval has passed (R-45, R-1328). */
export const retryWitness: Rule<'cluster'> = (ctx, ids) => tryWitnessAgain(ctx, ids.cluster, ctx.cause);

/** Starts a new recovery episode on the owner of the Cluster Group, after the retry interval or for an administrator. */
export const tryWitnessAgain = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const { witness, coreGroup } = ctx.world.clusters[id];
  const { owner } = ctx.world.groups[coreGroup];
  const eventId = ctx.emit(
    'witnessRetried',
    { cluster: id, node: owner ?? undefined },
    { data: { witness: witnessNameIn(ctx.world, id) }, cause },
  );
  const failure = ctx.edit('clusters', id).witnessFailure!;
  failure.tried = [];
  failure.retryAt = null;
  const resource = ctx.edit('resources', witness!);
  resource.restartTimes = [];
  resource.timer = null;
  if (!isFrozen(ctx.world, coreGroup) && isActiveNode(ctx.world, owner))
    attemptWitnessOnline(ctx, id, owner, eventId);
};

/** Resumes the witness recovery that a quorum decision held up, if the Cluster Group kept its owner. */
export const resumeWitness = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const witness = witnessOf(ctx.world, id);
  const { witnessFailure, coreGroup } = ctx.world.clusters[id];
  if (witness?.state !== 'Failed' || witness.timer !== null || witnessFailure?.retryAt !== null) return;
  const { kind } = ctx.world.groups[coreGroup].work;
  if (kind !== 'goingOffline' && kind !== 'changingOwner') restartIn(ctx, id, 0, cause);
};

// --------------------------------------------------------------------------------------------------- Disk Only

/** Starts the minute that a Disk Only cluster survives without its disk, which has the only vote. */
const startDeathTimer = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const ms = timingOf(ctx.world).diskOnlyDeath;
  const eventId = ctx.emit('deathTimerStarted', { cluster: id }, { data: { seconds: ms / 1000 }, cause });
  ctx.edit('clusters', id).witnessFailure!.stopsAt = ctx.world.now + ms;
  ctx.after(
    ms,
    'cluster.diskOnlyDies',
    { cluster: id },
    { class: PRIORITY.quorum, owner: { kind: 'clusters', id }, cause: eventId },
  );
};

/** Rule: a Disk Only cluster loses quorum after a minute without its disk. */
export const diskOnlyDies: Rule<'cluster'> = (ctx, ids) => {
  const { component, forced, quorumModel } = ctx.world.clusters[ids.cluster];
  if (component === null || component === forced || quorumModel !== 'DO') return;
  const { members } = ctx.world.components[component];
  const { votes, total, need } = votesOf(ctx.world, ids.cluster, members, false);
  quorumLost(ctx, component, { votes, total, need }, ctx.cause);
};
