/** A group belongs to the site that has the writable side of its LUNs (R-1140). */
import type { ClusterId, GroupId, HostId, LunId, NodeId } from '../../../domain/ids.ts';
import { isApart } from '../../../domain/sites/reach.ts';
import type { ReadWorld } from '../../kernel/context.ts';

/** Returns the LUNs of a group's disks and of its virtual machines. */
export const lunsOfGroup = (world: ReadWorld, id: GroupId): LunId[] =>
  world.groups[id].resources.flatMap((resource) => {
    const { lun, vm } = world.resources[resource];
    return lun ?? (vm === null ? [] : world.vms[vm].luns);
  });

/**
 * Returns a LUN of the group that is in another site than the host, or null. The Cluster Group and Available Storage
 * may be anywhere.
 */
export const lunElsewhere = (world: ReadWorld, id: GroupId, host: HostId): LunId | null => {
  const here = world.hosts[host];
  if (here.site === null || !['vm', 'csv'].includes(world.groups[id].kind)) return null;
  return lunsOfGroup(world, id).find((lun) => isApart(here, world.arrays[world.luns[lun].array])) ?? null;
};

/** Returns those of the nodes that are in the preferred site and not paused, or all if there is none (R-1332). */
export const inPreferredSite = (world: ReadWorld, cluster: ClusterId, nodes: NodeId[]): NodeId[] => {
  const site = world.clusters[cluster].votes?.preferredSite;
  if (!site) return nodes;
  const there = nodes.filter(
    (id) => !world.nodes[id].paused && world.hosts[world.nodes[id].host].site === site,
  );
  return there.length > 0 ? there : nodes;
};
