/** Which version of Windows Server sets the limits of a host, or of the whole datacenter. */
import { DEFAULT_OS, type ClusterOs, hostOs, isAhead } from '../../domain/versions/cluster-os.ts';
import type { HostId, ClusterId, VmId } from '../../domain/ids.ts';
import { newestVersionOf } from '../../domain/versions/versions.ts';
import type { ReadWorld, Ctx } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';
import { versionToStore, vmVersionOf } from '../../domain/machines/vm-versions.ts';
import { indexBy } from '../kernel/indexes.ts';

/** Returns the version whose features a host has. For a node, that is the functional level of its cluster (R-2002). */
export const versionOn = (world: ReadWorld, id: HostId): ClusterOs => {
  const { cluster, os } = world.hosts[id];
  return cluster === null ? (os ?? DEFAULT_OS) : world.clusters[cluster].os;
};

/** Returns the newest version in the datacenter, for things that have no host yet, such as a hardware profile. */
export const newestVersion = (world: ReadWorld): ClusterOs =>
  newestVersionOf([...allOf(world.clusters), ...allOf(world.hosts)]);

/** Returns the version that is installed on a host. It decides which virtual machines the host can run (R-2005). */
export const installedOn = (world: ReadWorld, id: HostId): ClusterOs => {
  const { cluster, os } = world.hosts[id];
  return hostOs({ os, otherOs: false }, cluster && world.clusters[cluster]);
};

/** Returns the nodes that run a newer version than the functional level. */
export const newerNodesOf = (world: ReadWorld, id: ClusterId): HostId[] => {
  const cluster = world.clusters[id];
  return cluster.nodes
    .map((node) => world.nodes[node].host)
    .filter((host) => isAhead(world.hosts[host], cluster));
};

export const unclusteredByHost = indexBy('vms', ({ group, lastHost }) => group === null && lastHost);

/** Returns the virtual machines without a role that a host has, running or not. */
export const localVmsOf = (world: ReadWorld, host: HostId): VmId[] => [...unclusteredByHost.ids(world, host)];

/**
 * Preserves the configuration versions of virtual machines when `versionOn` of their host changes (R-2004). A record
 * stores its version only if it differs from the host's default.
 */
export const keepVmVersions = (ctx: Ctx, vms: readonly VmId[], from: ClusterOs, to: ClusterOs): void => {
  if (from === to) return;
  for (const id of vms)
    ctx.edit('vms', id).configurationVersion = versionToStore(vmVersionOf(ctx.world.vms[id], from), to);
};
