/** A paused node keeps its groups and its vote, but receives no new groups (I-13). */
import type { CauseId, NodeId } from '../../../domain/ids.ts';
import type { Ctx } from '../../kernel/context.ts';
import { writeDatabase } from '../quorum/database.ts';
import { nodeIsAvailable } from '../groups/failback.ts';
import { captureProperties } from '../quorum/unsynced-changes.ts';

/** Pauses a node. The pause survives a reboot. */
export const pauseNode = (ctx: Ctx, id: NodeId, cause: CauseId): void => {
  const before = [captureProperties(ctx.world, 'nodes', id, ['paused', 'pausedSince'])];
  const node = ctx.edit('nodes', id);
  node.paused = true;
  node.pausedSince = ctx.world.now;
  const eventId = ctx.emit('nodePaused', { node: id }, { cause });
  writeDatabase(ctx, node.cluster, eventId, { what: `${node.name} paused`, before });
};

export const resumeNode = (ctx: Ctx, id: NodeId, cause: CauseId): void => {
  const before = [captureProperties(ctx.world, 'nodes', id, ['paused', 'pausedSince'])];
  const node = ctx.edit('nodes', id);
  node.paused = false;
  node.pausedSince = null;
  const eventId = ctx.emit('nodeResumed', { node: id }, { cause });
  writeDatabase(ctx, node.cluster, eventId, { what: `${node.name} resumed`, before });
  nodeIsAvailable(ctx, id, eventId);
};
