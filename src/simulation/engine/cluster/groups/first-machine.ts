/** How the first virtual machine of a cluster changes the cluster's settings. */
import type { ClusterId } from '../../../domain/ids.ts';
import { VERSIONS } from '../../../domain/versions/versions.ts';
import type { Ctx } from '../../kernel/context.ts';

/**
 * Raises the heartbeat thresholds that still have their defaults, as 2012 R2 does (R-1300). Call it before the group is
 * added.
 */
export const relaxThresholds = (ctx: Ctx, id: ClusterId): void => {
  const { os, groups } = ctx.world.clusters[id];
  const { thresholds: defaults, thresholdsWithVms: raised } = VERSIONS[os];
  if (raised === null || groups.some((group) => ctx.world.groups[group].kind === 'vm')) return;
  const cluster = ctx.edit('clusters', id);
  if (cluster.heartbeat.threshold === defaults.sameSubnet)
    cluster.heartbeat = { ...cluster.heartbeat, threshold: raised.sameSubnet };
  if (cluster.crossSubnet.threshold === defaults.crossSubnet)
    cluster.crossSubnet = { ...cluster.crossSubnet, threshold: raised.crossSubnet };
};
