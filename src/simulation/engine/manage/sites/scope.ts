/** Finds the arrays, LUNs, groups and nodes that a site failover involves. */
import type { ArrayId, ClusterId, GroupId, LunId, NodeId, SiteId } from '../../../domain/ids.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { replicatedLuns, replicationOf, sourcesIn } from '../../hardware/array-pair.ts';
import { lunsOfGroup } from '../../cluster/storage/site-storage.ts';
import { serves } from '../../hardware/lun-access.ts';

export const copySiteOf = (world: ReadWorld, source: ArrayId): SiteId =>
  world.arrays[replicationOf(world, source).to].site!;

/** Returns the arrays of a site that are replicated to `to`, or to any site if `to` is null. */
export const sourceArraysOf = (world: ReadWorld, site: SiteId, to: SiteId | null): ArrayId[] =>
  sourcesIn(world).filter(
    (id) => world.arrays[id].site === site && (to === null || copySiteOf(world, id) === to),
  );

/** Whether none of the arrays works that would fail over together with this one. */
export const isDark = (world: ReadWorld, source: ArrayId): boolean =>
  sourceArraysOf(world, world.arrays[source].site!, copySiteOf(world, source)).every(
    (id) => !serves(world.arrays[id]),
  );

/** Returns the arguments of a forced site failover to the copy of an array. */
export const forcedFailoverOf = (world: ReadWorld, source: ArrayId) => ({
  site: world.arrays[source].site!,
  to: copySiteOf(world, source),
  forced: true,
  updateDns: true,
});

export const lunsOf = (world: ReadWorld, sources: readonly ArrayId[]): LunId[] =>
  sources.flatMap((source) => replicatedLuns(world, source));

/** The groups of virtual machines and shared volumes that have a LUN on these arrays. */
export const groupsOn = (world: ReadWorld, sources: readonly ArrayId[]): GroupId[] => {
  const luns = new Set(lunsOf(world, sources));
  return Object.values(world.groups).flatMap(({ id, kind }) =>
    (kind === 'vm' || kind === 'csv') && lunsOfGroup(world, id).some((lun) => luns.has(lun)) ? [id] : [],
  );
};

export const clustersOfGroups = (world: ReadWorld, groups: readonly GroupId[]): ClusterId[] => [
  ...new Set(groups.map((id) => world.groups[id].cluster)),
];

export const nodesIn = (world: ReadWorld, cluster: ClusterId, site: SiteId): NodeId[] =>
  world.clusters[cluster].nodes.filter((node) => world.hosts[world.nodes[node].host].site === site);

/** Whether a node in this site is an active member, with or without a majority. */
export const runsInSite = (world: ReadWorld, cluster: ClusterId, site: SiteId): boolean =>
  nodesIn(world, cluster, site).some((node) => isActiveNode(world, node));

/** Whether this site is part of the membership that owns the groups. */
export const rulesIn = (world: ReadWorld, cluster: ClusterId, site: SiteId): boolean =>
  nodesIn(world, cluster, site).some((node) => {
    const { phase } = world.nodes[node];
    return phase.kind === 'active' && phase.component === world.clusters[cluster].component;
  });
