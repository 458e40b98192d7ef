/** How the cluster detects a lost disk: at its next health check, which is calculated rather than polled (R-408, F-17). */
import type { Rule } from '../../kernel/context.ts';
import { triggeringEvent } from '../../kernel/triggering-event.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { unmount } from '../../hardware/lun.ts';
import { resourceHasFailed } from '../resources/failure.ts';
import { untilLooksAlive } from '../resources/health.ts';
import { diskOf, isActiveNode, isWitness } from '../resources/resource.ts';
import { witnessFails } from '../quorum/witness-failure.ts';

/** Rule: the host of a clustered disk has disconnected its LUN or lost its reservation. */
export const diskGone: Rule<'lun'> = (ctx, ids) => {
  const id = diskOf(ctx.world, ids.lun);
  if (id === null || ctx.world.resources[id].state !== 'Online') return;
  const { group } = ctx.world.resources[id];
  ctx.after(
    untilLooksAlive(ctx.world, id),
    'cluster.diskNotAlive',
    { resource: id, lun: ids.lun, group },
    { class: PRIORITY.resource, owner: { kind: 'resources', id } },
  );
};

const DETACHED = 'its volume was detached';

/**
 * Rule: a disk fails its health check. Its dependents are terminated, and R-406 decides the recovery. The check passes
 * if another node has mounted the disk since, after a live migration or with the Cluster Group.
 */
export const diskNotAlive: Rule<'resource' | 'lun'> = (ctx, ids) => {
  const { group } = ctx.world.resources[ids.resource];
  const { owner, cluster } = ctx.world.groups[group];
  if (!isActiveNode(ctx.world, owner)) return;
  const { stolen, frozen, inPool } = ctx.world.luns[ids.lun];
  if (!stolen && frozen?.removed !== true) return;
  const { host } = ctx.world.nodes[owner];
  const eventId = ctx.emit('diskLost', { lun: ids.lun, host, node: owner, group });
  unmount(ctx, ids.lun);
  if (isWitness(ctx.world, ids.resource)) return witnessFails(ctx, cluster, eventId);
  const reason = stolen ? 'its reservation was lost' : inPool ? DETACHED : 'its LUN can no longer be reached';
  resourceHasFailed(ctx, ids.resource, reason, eventId);
};

/** Rule: the attempt to bring a disk online has failed. */
export const diskNotFound: Rule<'resource'> = (ctx, ids) =>
  resourceHasFailed(
    ctx,
    ids.resource,
    triggeringEvent(ctx).kind === 'diskNotReserved'
      ? 'its LUN could not be reserved'
      : ctx.world.luns[ctx.world.resources[ids.resource].lun!].inPool
        ? DETACHED
        : 'its LUN was not found',
    ctx.cause,
  );
