import type { ClusterId, NodeId } from '../../../domain/ids.ts';
import { hasAssignedVote, isDynamic } from '../../../domain/clusters/votes.ts';
import type { Ctx } from '../../kernel/context.ts';

/** Emits event 5398, at most once per instant, if nodes cannot form the cluster because others hold its votes (R-1326). */
export const emitOutvoted = (ctx: Ctx, id: ClusterId, nodes: readonly NodeId[]): void => {
  const cluster = ctx.world.clusters[id];
  if (!isDynamic(cluster) || cluster.component !== null || cluster.votes!.refusedAt === ctx.world.now) return;
  const node = nodes.find((one) => hasAssignedVote(cluster, one) && !cluster.votes!.voters.includes(one));
  if (node === undefined) return;
  ctx.edit('clusters', id).votes!.refusedAt = ctx.world.now;
  ctx.emit('formWithoutNewest', { cluster: id, node });
};
