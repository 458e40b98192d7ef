/** How quarantine affects a node's cluster service. `flapping.ts` decides when a quarantine begins and expires. */
import type { CauseId, NodeId } from '../../../domain/ids.ts';
import type { Ctx } from '../../kernel/context.ts';

/**
 * Stops the service of a quarantined node, and returns whether it did. A node that is also isolated is let through,
 * because it has virtual machines to hand over.
 */
export const turnAway = (ctx: Ctx, id: NodeId, cause: CauseId): boolean => {
  const { quarantine, isolation, cluster } = ctx.world.nodes[id];
  if (!quarantine || isolation) return false;
  const because = ctx.emit('joinQuarantined', { node: id, cluster }, { cause });
  const node = ctx.edit('nodes', id);
  node.phase = { kind: 'stopped', since: ctx.world.now, because, restartAt: null };
  node.timer = null;
  return true;
};

/**
 * Ends a node's quarantine and clears its count of losses. Returns the event, or `cause` if the node was not
 * quarantined.
 */
export const endQuarantine = (ctx: Ctx, id: NodeId, why: string, cause: CauseId): CauseId => {
  if (!ctx.world.nodes[id].quarantine) return cause;
  const node = ctx.edit('nodes', id);
  node.quarantine = null;
  node.lostAt = [];
  return ctx.emit('quarantineEnded', { node: id }, { data: { why }, cause });
};
