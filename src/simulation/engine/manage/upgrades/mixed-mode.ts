/** The beginning of mixed mode, and its end if the newer nodes are evicted (R-2002). */
import type { ClusterId, HostId } from '../../../domain/ids.ts';
import { OS_NAMES } from '../../../domain/versions/cluster-os.ts';
import { FUNCTIONAL_LEVELS } from '../../../domain/versions/rolling-upgrade.ts';
import { checkGroupTarget, checkGroupCommand } from '../../checks/cluster-checks.ts';
import { coreTarget } from '../../cluster/groups/failover-policy.ts';
import { beginMove } from '../../cluster/groups/move.ts';
import { isActiveNode, resourcesOf } from '../../cluster/resources/resource.ts';
import { installedOn, newerNodesOf } from '../../hardware/version.ts';
import type { Ctx, Rule } from '../../kernel/context.ts';

/** Moves a healthy Cluster Group from an older node to a newer one that can take it. A paused node cannot. */
const moveClusterGroup = (ctx: Ctx, cluster: ClusterId, newer: readonly HostId[]): void => {
  const { world } = ctx;
  const core = world.groups[world.clusters[cluster].coreGroup];
  if (core.owner === null || checkGroupCommand(world, core.id) !== null) return;
  if (newer.includes(world.nodes[core.owner].host)) return;
  if (resourcesOf(world, core).some(({ state }) => state !== 'Online')) return;
  const to = newer
    .filter((host) => checkGroupTarget(world, core.id, host, core.name) === null)
    .map((host) => world.hosts[host].node!)
    .find((node) => coreTarget(world, cluster, core.owner, node) === node);
  if (to) beginMove(ctx, core.id, to, 'move', ctx.cause);
};

/** Rule: a node of a cluster with several versions has joined, was resumed or was evicted, or the cluster has formed. */
export const updateMixedMode: Rule = (ctx, ids) => {
  const { world } = ctx;
  const cluster = ids.cluster ?? world.nodes[ids.node!].cluster;
  const { os, mixedSince } = world.clusters[cluster];
  const newer = newerNodesOf(world, cluster);
  const members = newer.filter((host) => isActiveNode(world, world.hosts[host].node));
  if (mixedSince === undefined && members.length > 0) {
    const [host] = members;
    ctx.edit('clusters', cluster).mixedSince = world.now;
    const data = { os: OS_NAMES[installedOn(world, host)], level: FUNCTIONAL_LEVELS[os]! };
    ctx.emit('mixedModeBegan', { cluster, host }, { data });
  } else if (mixedSince !== undefined && newer.length === 0) {
    ctx.edit('clusters', cluster).mixedSince = undefined;
    ctx.emit('mixedModeLeft', { cluster }, { data: { os: OS_NAMES[os] } });
  }
  moveClusterGroup(ctx, cluster, members);
};
