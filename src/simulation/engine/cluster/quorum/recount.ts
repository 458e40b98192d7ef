/** Recounts quorum without a regroup, after the witness's state or the configuration has changed (rule R-40). */
import type { CauseId, ClusterId } from '../../../domain/ids.ts';
import type { Ctx } from '../../kernel/context.ts';
import { votesOf } from './quorum.ts';
import { quorumLost } from '../membership/stop.ts';
import { reweighSoon } from './weights.ts';
import { witnessVotes } from './witness.ts';

/**
 * Recounts the votes and stops the cluster if they fall short, however briefly. A regroup in progress counts at its end
 * instead. Disk Only is exempt, because the disk has a grace period to come back (F-14).
 */
export const recount = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const { component, forced, quorumModel } = ctx.world.clusters[id];
  reweighSoon(ctx, id, cause);
  if (component === null || ctx.world.components[component].phase.kind !== 'stable') return;
  if (forced === component) return leaveForced(ctx, id, cause);
  if (quorumModel === 'DO') return;
  const { members } = ctx.world.components[component];
  const { votes, total, need } = votesOf(ctx.world, id, members, witnessVotes(ctx.world, id));
  if (votes < need) quorumLost(ctx, component, { votes, total, need }, cause);
};

/** Ends forced quorum as soon as there are enough votes (rule R-60). */
const leaveForced = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const { members } = ctx.world.components[ctx.world.clusters[id].component!];
  const { votes, total, need } = votesOf(ctx.world, id, members, witnessVotes(ctx.world, id));
  if (votes < need) return;
  ctx.edit('clusters', id).forced = null;
  ctx.emit('forcedEnded', { cluster: id }, { data: { votes, total, need }, cause });
};
