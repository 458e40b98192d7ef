/**
 * When nodes with forced quorum regain contact with nodes that have quorum, one side stops and rejoins the other. Up to
 * 2008 R2, the forced side yields; on later versions, it wins (R-1329).
 */
import type { CauseId, ClusterId } from '../../../domain/ids.ts';
import type { SimMs } from '../../../domain/units.ts';
import { can } from '../../../domain/versions/versions.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { livingMembers } from './component.ts';
import { readDatabase } from '../quorum/database.ts';
import { exchangesHeartbeats, routesOf } from './routes.ts';
import { endComponent, terminateService } from './stop.ts';

/**
 * Returns when the next heartbeat passes between the forced membership and the one with quorum, or null if none can.
 * Heartbeats are sent at multiples of the delay, which differs across subnets.
 */
const nextBeat = (world: ReadWorld, id: ClusterId): SimMs | null => {
  const { forced, component } = world.clusters[id];
  if (forced === null || component === null || forced === component) return null;
  const others = livingMembers(world, component);
  const beats = livingMembers(world, forced)
    .flatMap((a) =>
      others.filter((b) => exchangesHeartbeats(world, a, b)).flatMap((b) => routesOf(world, a, b)),
    )
    .filter(({ lostAt }) => lostAt === null)
    .map(({ delayMs }) => Math.ceil(world.now / delayMs) * delayMs);
  return beats.length === 0 ? null : Math.min(...beats);
};

export const watchForced = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const at = nextBeat(ctx.world, id);
  if (at !== null)
    ctx.after(
      at - ctx.world.now,
      'cluster.forcedMeets',
      { cluster: id },
      { class: PRIORITY.heartbeat, cause },
    );
};

/** Rule: the yielding nodes stop with event 1073 or 5396, and join the others when their service restarts (rule R-20). */
export const forcedMeets: Rule<'cluster'> = (ctx, ids) => {
  const id = ids.cluster;
  if (nextBeat(ctx.world, id) !== ctx.world.now) return;
  const { forced, component, os } = ctx.world.clusters[id];
  const forcedWins = can(os, 'forcedPartWins');
  const yielding = (forcedWins ? component : forced)!;
  let { cause } = ctx;
  for (const node of livingMembers(ctx.world, yielding)) {
    cause = ctx.emit(forcedWins ? 'yieldsToForced' : 'forcedStops', { node, cluster: id });
    terminateService(ctx, node, cause);
  }
  endComponent(ctx, yielding, cause);
  if (!forcedWins) return;
  if (ctx.world.clusters[id].component === forced) readDatabase(ctx, id, forced!, false, cause);
  else watchForced(ctx, id, cause);
};
