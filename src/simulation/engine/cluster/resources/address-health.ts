/** Health checks of the cluster's IP address. They are not polled: once there is a problem, the next check is scheduled. */
import type { ClusterId, ResourceId } from '../../../domain/ids.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { addressObstacleOf, emitObstacle } from './address.ts';
import { clustersOn } from '../membership/connectivity.ts';
import { resourceHasFailed } from './failure.ts';
import { untilLooksAlive } from './health.ts';
import { isActiveNode } from './resource.ts';

const addressesOf = (world: ReadWorld, id: ClusterId): ResourceId[] =>
  world.groups[world.clusters[id].coreGroup].resources.filter(
    (resource) => world.resources[resource].type === 'IP Address',
  );

const watch = (ctx: Ctx, id: ResourceId): void => {
  const resource = ctx.world.resources[id];
  const { state, timer, group } = resource;
  if (state !== 'Online' || timer !== null || addressObstacleOf(ctx.world, resource) === null) return;
  ctx.after(
    untilLooksAlive(ctx.world, id),
    'cluster.addressAlive',
    { resource: id, group },
    { class: PRIORITY.resource, owner: { kind: 'resources', id } },
  );
};

/** Rule: schedules a health check for each cluster address that has a problem. */
export const watchAddress: Rule = (ctx, ids) => {
  const clusters = ids.cluster === undefined ? clustersOn(ctx.world, ids) : [ids.cluster];
  for (const cluster of clusters) for (const id of addressesOf(ctx.world, cluster)) watch(ctx, id);
};

/** Rule: the health check fails the address (event 1077), unless it has recovered. */
export const addressAlive: Rule<'resource'> = (ctx, ids) => {
  const id = ids.resource;
  const resource = ctx.world.resources[id];
  const obstacle = addressObstacleOf(ctx.world, resource);
  const { owner } = ctx.world.groups[resource.group];
  if (resource.state !== 'Online' || obstacle === null || !isActiveNode(ctx.world, owner)) return;
  resourceHasFailed(ctx, id, obstacle.reason, emitObstacle(ctx, id, obstacle));
};

/** Rule: the attempt to bring an address or name online has failed. */
export const addressFails: Rule<'resource'> = (ctx, ids) => {
  const reason =
    addressObstacleOf(ctx.world, ctx.world.resources[ids.resource])?.reason ??
    'the resource did not come online in time';
  resourceHasFailed(ctx, ids.resource, reason, ctx.cause);
};
