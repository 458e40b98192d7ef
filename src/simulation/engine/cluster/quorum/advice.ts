/**
 * Warnings that the console shows after an administrator adds or evicts a node, or chooses a node or a witness. Nothing
 * is changed automatically.
 */
import type { CauseId, ClusterId, GroupId, HostId, NodeId } from '../../../domain/ids.ts';
import { MODEL_NAMES, isRecommendedModel } from '../../../domain/clusters/quorum.ts';
import { isDynamic } from '../../../domain/clusters/votes.ts';
import { shareServerOf } from '../../../domain/clusters/witness-share.ts';
import { reachesLun } from '../../hardware/lun-access.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { rivals } from '../groups/failover-policy.ts';

/**
 * Names the recommended quorum model. A witness helps with an even number of nodes, and with an odd number only under
 * dynamic quorum.
 */
export const betterModel = (nodes: number, dynamic: boolean): string => {
  if (dynamic) return 'a majority with a witness';
  return nodes % 2 === 1 ? MODEL_NAMES.NM : `${MODEL_NAMES.NDM} or ${MODEL_NAMES.NFSM}`;
};

export const adviseQuorum = (ctx: Ctx, cluster: ClusterId, cause: CauseId): void => {
  const { quorumModel, nodes } = ctx.world.clusters[cluster];
  const dynamic = isDynamic(ctx.world.clusters[cluster]);
  if (isRecommendedModel(quorumModel, nodes.length, dynamic)) return;
  const better = betterModel(nodes.length, dynamic);
  const data = { nodes: nodes.length, better, model: MODEL_NAMES[quorumModel] };
  ctx.emit('quorumAdvised', { cluster }, { data, cause });
};

/**
 * Warns of an anti-affinity conflict. The cluster separates groups when it chooses the node, but obeys an
 * administrator's choice.
 */
export const adviseApart = (ctx: Ctx, group: GroupId, node: NodeId, cause: CauseId): void => {
  const others = rivals(ctx.world, group, node).map((id) => ctx.world.groups[id].name);
  if (others.length > 0)
    ctx.emit('groupMeetsRival', { group, node }, { data: { others: others.join(' and ') }, cause });
};

/** Warns of cluster disks that a new node cannot reach. The node is still a candidate for their groups. */
export const adviseDisks = (ctx: Ctx, cluster: ClusterId, host: HostId, cause: CauseId): void => {
  const unseen = ctx.world.clusters[cluster].groups
    .flatMap((group) => ctx.world.groups[group].resources)
    .flatMap((resource) => ctx.world.resources[resource].lun ?? [])
    .map((lun) => ctx.world.luns[lun])
    .filter((lun) => !reachesLun(ctx.world, host, lun));
  const disks = unseen.map(({ name }) => name).join(', ');
  if (disks !== '') ctx.emit('disksUnseen', { host, cluster }, { data: { disks }, cause });
};

/** Returns the node that hosts its own cluster's witness share, if any. */
export const nodeWithShare = (world: ReadWorld, cluster: ClusterId): NodeId | undefined => {
  const { quorumModel, share, nodes } = world.clusters[cluster];
  if (quorumModel !== 'NFSM' || share === null) return undefined;
  const server = shareServerOf(share.name)?.toUpperCase();
  return nodes.find((id) => world.nodes[id].name.toUpperCase() === server);
};

/** Warns of a witness share on a node, which would fail with that node just when it is needed (event 1559). */
export const adviseShare = (ctx: Ctx, cluster: ClusterId, cause: CauseId): void => {
  const node = nodeWithShare(ctx.world, cluster);
  const share = ctx.world.clusters[cluster].share?.name ?? '';
  if (node !== undefined) ctx.emit('shareOnNode', { cluster, node }, { data: { share }, cause });
};
