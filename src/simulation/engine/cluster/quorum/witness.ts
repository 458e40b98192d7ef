/**
 * The witness, a disk or share that can add a vote. A node holds it by a reservation on the disk or a lock on the
 * share, which remains when the node dies.
 */
import {
  isLockedWitness,
  witnessName as nameOfWitness,
  type WitnessView,
} from '../../../domain/clusters/quorum.ts';
import { isDynamic } from '../../../domain/clusters/votes.ts';
import type { CauseId, ClusterId, HostId, NodeId } from '../../../domain/ids.ts';
import type { SimMs } from '../../../domain/units.ts';
import { VERSIONS } from '../../../domain/versions/versions.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { mount, releaseLun, reserve, unmount } from '../../hardware/lun.ts';
import { witnessCompletes } from '../groups/group.ts';
import { setState } from '../resources/resource.ts';
import { reweighSoon } from './weights.ts';
import { isLockedOut, NOT_RESERVED, reachesWitness, SHARE_CLOSED, witnessLun } from './witness-reach.ts';

/** Returns the witness's name in event texts, such as "witness disk". */
export const witnessNameIn = (world: ReadWorld, cluster: ClusterId): string =>
  nameOfWitness(world.clusters[cluster].quorumModel);

/**
 * Returns the state of the witness resource: `online`, `claiming`, or `failed` (rule R-45), which also stands for no
 * witness. The loss of its owner does not make it `failed`.
 */
const witnessIs = (world: ReadWorld, cluster: ClusterId): WitnessView['state'] => {
  const { witness } = world.clusters[cluster];
  if (witness === null) return 'failed';
  const { state } = world.resources[witness];
  return state === 'Online' ? 'online' : state === 'Failed' ? 'failed' : 'claiming';
};

/**
 * Whether the witness is Online, so that its vote can be counted. Under dynamic quorum, it may have no vote to count
 * (R-1320).
 */
export const witnessVotes = (world: ReadWorld, cluster: ClusterId): boolean =>
  witnessIs(world, cluster) === 'online';

/** The node whose reservation is on the witness disk, or whose lock is on the share, dead or alive. */
export const witnessHolder = (world: ReadWorld, cluster: ClusterId): NodeId | null => {
  const { quorumModel, share } = world.clusters[cluster];
  const held = isLockedWitness(quorumModel) ? share?.lockedBy : witnessLun(world, cluster)?.reservedBy;
  const host: HostId | null = held ?? null;
  return host === null ? null : world.hosts[host].node;
};

/** Returns the witness's state, whether one of these members defends it, and whether any of them reaches it. */
export const witnessSeenBy = (
  world: ReadWorld,
  cluster: ClusterId,
  members: readonly NodeId[],
): WitnessView => {
  const holder = witnessHolder(world, cluster);
  return {
    state: witnessIs(world, cluster),
    defended: holder !== null && members.includes(holder) && reachesWitness(world, cluster, holder),
    reachable: members.some((node) => reachesWitness(world, cluster, node)),
  };
};

/** Returns the first of these nodes that reaches the witness. */
export const witnessReachedBy = (
  world: ReadWorld,
  cluster: ClusterId,
  nodes: readonly NodeId[],
): NodeId | null => nodes.find((node) => reachesWitness(world, cluster, node)) ?? null;

/** Returns how much longer the witness disk stalls while the other controller of its array takes over (F-20). */
export const witnessStallMs = (world: ReadWorld, cluster: ClusterId): SimMs => {
  const lun = witnessLun(world, cluster);
  if (lun === null) return 0;
  const { controllersOut, stallUntil } = world.arrays[lun.array];
  return controllersOut.includes(lun.controller) ? (stallUntil ?? world.now) - world.now : 0;
};

export const maxArbitrationMs = (world: ReadWorld, cluster: ClusterId): SimMs =>
  VERSIONS[world.clusters[cluster].os].maxArbitrationMs;

/**
 * Returns the duration of an arbitration that begins at `at`. A stalled or slow witness prolongs it, up to the
 * time limit (F-15).
 */
export const arbitrationMs = (world: ReadWorld, cluster: ClusterId, at = world.now): number => {
  const ms = timingOf(world).arbitration + Math.max(0, witnessStallMs(world, cluster) - (at - world.now));
  return Math.min(Math.max(ms, world.clusters[cluster].witnessAnswerMs), maxArbitrationMs(world, cluster));
};

/** Whether the witness responds later than an arbitration may last. */
export const isTooSlow = (world: ReadWorld, cluster: ClusterId): boolean =>
  world.clusters[cluster].witnessAnswerMs > maxArbitrationMs(world, cluster);

/** Returns why these nodes cannot win the witness, or null if they can. */
export const whyNotWon = (world: ReadWorld, cluster: ClusterId, nodes: readonly NodeId[]): string | null => {
  if (witnessReachedBy(world, cluster, nodes) === null)
    return isLockedOut(world, cluster, nodes)
      ? SHARE_CLOSED
      : 'none of the remaining nodes can reach the witness';
  const lun = witnessLun(world, cluster);
  if (lun !== null && !world.arrays[lun.array].persistentReservations) return NOT_RESERVED;
  return witnessStallMs(world, cluster) > 0 || isTooSlow(world, cluster)
    ? 'the witness did not respond in time'
    : null;
};

/** Takes the reservation or the lock, from a dead holder too. */
const hold = (ctx: Ctx, cluster: ClusterId, host: HostId): void => {
  const lun = witnessLun(ctx.world, cluster);
  if (lun !== null) {
    reserve(ctx, lun.id, host);
    mount(ctx, lun.id, host);
  } else {
    ctx.edit('clusters', cluster).share!.lockedBy = host;
  }
};

/** Releases the witness's reservation or lock. */
export const releaseWitness = (ctx: Ctx, cluster: ClusterId): void => {
  const lun = witnessLun(ctx.world, cluster);
  if (lun !== null) {
    unmount(ctx, lun.id);
    releaseLun(ctx, lun.id);
  } else if (ctx.world.clusters[cluster].share !== null) {
    ctx.edit('clusters', cluster).share!.lockedBy = null;
  }
};

/** Hands an Online witness to another node in a planned move of the Cluster Group. It stays Online throughout. */
export const handOverWitness = (ctx: Ctx, cluster: ClusterId, to: NodeId): void => {
  if (witnessVotes(ctx.world, cluster)) hold(ctx, cluster, ctx.world.nodes[to].host);
};

/** Gives the witness to a node and marks it Online. Without dynamic quorum, its vote counts from this instant. */
export const witnessOnline = (
  ctx: Ctx,
  cluster: ClusterId,
  node: NodeId,
  cause: CauseId,
  first = false,
): void => {
  const { coreGroup: group, ...it } = ctx.world.clusters[cluster];
  const witness = it.witness!;
  hold(ctx, cluster, ctx.world.nodes[node].host);
  const eventId = ctx.emit(
    // Under dynamic quorum, the recalculation decides whether the witness has a vote.
    isDynamic(it) ? 'witnessReady' : 'witnessClaimed',
    { node, cluster, group, resource: witness, lun: ctx.world.resources[witness].lun ?? undefined },
    { data: { witness: witnessNameIn(ctx.world, cluster), again: first ? '' : ' again' }, cause },
  );
  const wasOnline = ctx.world.resources[witness].state === 'Online';
  setState(ctx, witness, 'Online', eventId);
  ctx.edit('clusters', cluster).witnessEpoch = it.dbEpoch;
  if (it.forced !== null)
    ctx.after(0, 'cluster.countAgain', { cluster }, { class: PRIORITY.quorum, cause: eventId });
  endFailure(ctx, cluster);
  if (!wasOnline) witnessCompletes(ctx, group);
  reweighSoon(ctx, cluster, eventId);
};

/** Clears the witness's failure state, because it has recovered or no longer matters. */
export const endFailure = (ctx: Ctx, id: ClusterId): void => {
  if (ctx.world.clusters[id].witnessFailure === null) return;
  const cluster = ctx.edit('clusters', id);
  if (cluster.witnessFailure!.stopsAt !== null) cluster.timer = null;
  cluster.witnessFailure = null;
};

/**
 * Starts a background claim of the witness after the nodes reached quorum without it. Its vote cannot be counted until
 * the claim completes (rule R-47).
 */
export const claimWitness = (ctx: Ctx, cluster: ClusterId, node: NodeId, cause: CauseId): void => {
  const witness = ctx.world.clusters[cluster].witness!;
  const ms = arbitrationMs(ctx.world, cluster);
  endFailure(ctx, cluster);
  setState(ctx, witness, 'OnlinePending', cause, ctx.world.now + ms);
  ctx.after(
    ms,
    'cluster.witnessClaimed',
    { resource: witness, node, cluster },
    { class: PRIORITY.quorum, owner: { kind: 'resources', id: witness }, cause },
  );
};
