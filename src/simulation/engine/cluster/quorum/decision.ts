/**
 * Decides whether a membership (a `Component`) has quorum after a regroup: it counts its votes, defends or arbitrates
 * for the witness, then continues or stops.
 */
import type { CauseId, ClusterId, ComponentId, NodeId } from '../../../domain/ids.ts';
import {
  isLockedWitness,
  quorumVerdictOf,
  witnessKind,
  type WitnessView,
} from '../../../domain/clusters/quorum.ts';
import { countingModel, votersAmong, votersOf } from '../../../domain/clusters/votes.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { componentsOf, isOf, livingMembers } from '../membership/component.ts';
import { resumeHeld } from '../resources/failure.ts';
import { stabilize } from '../membership/membership.ts';
import { sufficeWithWitness, votesOf } from './quorum.ts';
import { rediscoverCluster } from '../membership/service.ts';
import { quorumLost, sideText } from '../membership/stop.ts';
import { takeOver } from '../groups/takeover.ts';
import { reweighSoon } from './weights.ts';
import {
  arbitrationMs,
  claimWitness,
  whyNotWon,
  witnessHolder,
  witnessNameIn,
  witnessOnline,
  witnessReachedBy,
  witnessSeenBy,
  witnessVotes,
} from './witness.ts';
import { resumeWitness } from './witness-failure.ts';
import { isLockedOut, reachesWitness, SHARE_CLOSED } from './witness-reach.ts';

const counted = (world: ReadWorld, cluster: ClusterId, members: readonly NodeId[], witness: boolean) => {
  const { votes, total, need } = votesOf(world, cluster, members, witness);
  return { votes, total, need };
};

/** Rule: decides whether a membership has quorum once its regroup is over. */
export const decideQuorum: Rule<'component'> = (ctx, ids) => {
  const component = ctx.world.components[ids.component];
  if (component === undefined) return;
  const { cluster: clusterId, members } = component;
  const cluster = ctx.world.clusters[clusterId];
  const { quorumModel, forced } = cluster;
  if (component.id === forced) return decideForced(ctx, component.id);
  const witness = witnessSeenBy(ctx.world, clusterId, members);
  const verdict = quorumVerdictOf(
    countingModel(cluster),
    votersOf(cluster).length,
    votersAmong(cluster, members),
    witness,
  );
  const holder = witnessHolder(ctx.world, clusterId);
  // While the witness is still being claimed, an old reservation by a member does not make that member its owner.
  const ownerIsMember = witness.state === 'online' && holder !== null && members.includes(holder);
  if (verdict === 'kept') return keepQuorum(ctx, component.id, ownerIsMember, ctx.cause);
  if (verdict === 'lost') return lose(ctx, component.id, witness.state);
  if (verdict === 'challenge') return challenge(ctx, component.id);
  const eventId = ctx.emit(
    'witnessDefended',
    { node: holder!, cluster: clusterId },
    {
      data: {
        witness: witnessNameIn(ctx.world, clusterId),
        hold: isLockedWitness(quorumModel) ? 'lock' : 'reservation',
      },
    },
  );
  keepQuorum(ctx, component.id, true, eventId);
};

/**
 * Ends a membership without quorum. If it is one vote short and the share refuses access, this is logged as a lost
 * arbitration.
 */
const lose = (ctx: Ctx, id: ComponentId, witness: WitnessView['state']): void => {
  const { cluster, members } = ctx.world.components[id];
  const count = counted(ctx.world, cluster, members, false);
  const closed =
    witness !== 'failed' &&
    sufficeWithWitness(ctx.world, cluster, members) &&
    isLockedOut(ctx.world, cluster, members);
  if (closed) arbitrationFails(ctx, id, SHARE_CLOSED);
  else quorumLost(ctx, id, count, ctx.cause);
};

/**
 * With forced quorum, the remaining nodes continue without counting votes (rule R-60). They take over nothing while
 * another membership has quorum.
 */
const decideForced = (ctx: Ctx, id: ComponentId): void => {
  const { cluster, members } = ctx.world.components[id];
  if (ctx.world.clusters[cluster].component !== id) {
    const component = ctx.edit('components', id);
    component.phase = { kind: 'stable' };
    component.lost = [];
    component.timer = null;
    return;
  }
  const holder = witnessHolder(ctx.world, cluster);
  const held = witnessVotes(ctx.world, cluster) && holder !== null && members.includes(holder);
  grant(ctx, id, ctx.cause, held ? 'held' : 'claim');
  ctx.after(0, 'cluster.countAgain', { cluster }, { class: PRIORITY.quorum });
};

/** Rule: the membership that had quorum is gone, so the nodes with forced quorum take over its groups and disks. */
export const continueForced: Rule<'cluster'> = (ctx, ids) => {
  const { component, forced } = ctx.world.clusters[ids.cluster];
  if (forced !== null && component === forced && ctx.world.components[forced].phase.kind === 'stable')
    decideForced(ctx, forced);
};

/**
 * Starts an arbitration for the witness. The lost owner's reservation outlives it, so the challenger must wait to see
 * whether it is defended (rule R-42).
 */
const challenge = (ctx: Ctx, id: ComponentId): void => {
  const component = ctx.edit('components', id);
  const ms = arbitrationMs(ctx.world, component.cluster);
  const eventId = ctx.emit(
    'arbitrationStarted',
    { cluster: component.cluster, component: id },
    {
      data: {
        ...counted(ctx.world, component.cluster, component.members, false),
        witness: witnessNameIn(ctx.world, component.cluster),
      },
    },
  );
  component.phase = { kind: 'arbitrating', since: ctx.world.now, until: ctx.world.now + ms };
  ctx.after(
    ms,
    'cluster.arbitrationEnds',
    { component: id, cluster: component.cluster },
    { class: PRIORITY.quorum, owner: { kind: 'components', id }, cause: eventId },
  );
};

/**
 * Whether the witness's owner defends it by renewing its reservation, every three seconds (rules ). The owner
 * must reach the witness, and be active in another membership that has quorum with the witness's vote.
 */
const isDefended = (world: ReadWorld, id: ComponentId): boolean => {
  const { cluster } = world.components[id];
  const holder = witnessHolder(world, cluster);
  if (holder === null || !reachesWitness(world, cluster, holder)) return false;
  return componentsOf(world, cluster).some((other) => {
    if (other.id === id || !isOf(world, holder, other.id)) return false;
    const { votes, need } = counted(world, cluster, livingMembers(world, other.id), true);
    return votes >= need;
  });
};

/**
 * Whether another membership, whose arbitration ends at the same instant, wins the witness instead. The larger one
 * wins, then the one with the lowest node number, as in rule R-44.
 */
const isOutdone = (world: ReadWorld, id: ComponentId): boolean => {
  const { cluster, members } = world.components[id];
  const lowest = (nodes: readonly NodeId[]) => Math.min(...nodes.map((node) => world.nodes[node].number));
  return componentsOf(world, cluster).some(
    ({ id: other, phase, members: others }) =>
      other !== id &&
      phase.kind === 'arbitrating' &&
      phase.until === world.now &&
      (others.length - members.length || lowest(members) - lowest(others)) > 0,
  );
};

/**
 * Rule: an arbitration ends, and the membership wins the witness or loses quorum. Does not run if a new regroup has
 * canceled the arbitration (rule R-34).
 */
export const arbitrationEnds: Rule<'component'> = (ctx, ids) => {
  const id = ids.component;
  const { cluster, members } = ctx.world.components[id];
  // Another membership may have changed the configuration meanwhile, so that the witness is not needed.
  const own = counted(ctx.world, cluster, members, false);
  if (own.votes >= own.need) return decideQuorum(ctx, ids);
  const prize = ctx.world.clusters[cluster].quorumModel === 'NCM' ? 'the lock' : 'the disk';
  const reason = isDefended(ctx.world, id)
    ? `its owner is still running and defended ${prize}`
    : isOutdone(ctx.world, id)
      ? `a larger set of nodes won ${prize}`
      : whyNotWon(ctx.world, cluster, members);
  if (reason !== null) return arbitrationFails(ctx, id, reason);
  // The previous membership may have changed the configuration meanwhile, so that even the witness's vote is not enough.
  const count = counted(ctx.world, cluster, members, true);
  if (count.votes < count.need) return quorumLost(ctx, id, count, ctx.cause);
  const eventId = ctx.emit(
    'arbitrationWon',
    { cluster, component: id },
    { data: { witness: witnessNameIn(ctx.world, cluster) } },
  );
  endDependentMemberships(ctx, id, eventId);
  grant(ctx, id, eventId, 'won');
};

/**
 * Ends the other memberships that need the witness's vote, in the instant that `winner` takes it (rule R-40). They have
 * not yet noticed that their witness owner has died or lost access.
 */
const endDependentMemberships = (ctx: Ctx, winner: ComponentId, cause: CauseId): void => {
  const { cluster } = ctx.world.components[winner];
  const { forced, component } = ctx.world.clusters[cluster];
  for (const { id, phase } of componentsOf(ctx.world, cluster)) {
    // Skips a forced membership that runs beside the cluster: it never had the witness's vote, and needs no quorum.
    if (id === forced && id !== component) continue;
    const count = counted(ctx.world, cluster, livingMembers(ctx.world, id), false);
    if (id !== winner && phase.kind === 'stable' && count.votes < count.need)
      quorumLost(ctx, id, count, cause);
  }
};

const NOT_WON = {
  disk: 'arbitrationLost',
  share: 'shareArbitrationLost',
  cloud: 'cloudArbitrationLost',
} as const;

const arbitrationFails = (ctx: Ctx, id: ComponentId, reason: string): void => {
  const { cluster, members } = ctx.world.components[id];
  const eventId = ctx.emit(
    NOT_WON[witnessKind(ctx.world.clusters[cluster].quorumModel) ?? 'disk'],
    { cluster, component: id },
    { data: { reason } },
  );
  quorumLost(ctx, id, counted(ctx.world, cluster, members, false), eventId);
};

const keepQuorum = (ctx: Ctx, id: ComponentId, ownerIsMember: boolean, cause: CauseId): void =>
  grant(ctx, id, cause, ownerIsMember ? 'held' : 'claim');

/** Grants quorum: the groups of lost nodes are taken over, and work that was on hold resumes. */
const grant = (ctx: Ctx, id: ComponentId, cause: CauseId, witness: 'held' | 'won' | 'claim'): void => {
  stabilize(ctx, id);
  const { cluster, members } = ctx.world.components[id];
  const hasWitness = ctx.world.clusters[cluster].witness !== null;
  const count = counted(ctx.world, cluster, members, hasWitness && witness !== 'claim');
  const eventId = ctx.emit(
    ctx.world.clusters[cluster].forced === id ? 'quorumNotEvaluated' : 'quorumKept',
    { cluster, component: id },
    { data: { ...count, side: sideText(ctx.world, members) }, cause },
  );
  const { owner } = ctx.world.groups[ctx.world.clusters[cluster].coreGroup];
  const coreOwner = takeOver(ctx, cluster, 'nodeLoss', eventId);
  if (hasWitness && coreOwner !== null) {
    const able = witnessReachedBy(ctx.world, cluster, [coreOwner, ...members]) ?? coreOwner;
    const failed = witnessSeenBy(ctx.world, cluster, members).state === 'failed';
    if (witness === 'won') witnessOnline(ctx, cluster, able, eventId);
    // A Failed witness waits for its next retry, unless the Cluster Group has a new owner, which claims it right away
    //
    if (witness === 'claim' && failed && coreOwner === owner) resumeWitness(ctx, cluster, eventId);
    else if (witness === 'claim') claimWitness(ctx, cluster, coreOwner, eventId);
  }
  for (const group of ctx.world.clusters[cluster].groups) resumeHeld(ctx, group, eventId);
  rediscoverCluster(ctx, cluster, eventId);
  reweighSoon(ctx, cluster, eventId);
};
