/** Finds the pool of a cluster or a host, its volumes, and the record of a server in it. */
import type { ArrayId, ClusterId, HostId } from '../../domain/ids.ts';
import type { ReadPool, ReadServer } from '../../domain/pools/pool.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { allOf, readEach } from '../kernel/small-tables.ts';

export type PoolArray = ReadWorld['arrays'][string] & { readonly pool: ReadPool };

export const poolsIn = (world: ReadWorld): PoolArray[] =>
  allOf(world.arrays).filter((array): array is PoolArray => array.pool !== undefined);

/** The pools whose storage jobs will make all volumes healthy without an administrator. */
export const poolsCatchingUp = (world: ReadWorld): PoolArray[] =>
  poolsIn(world).filter(({ pool }) => pool.healthyAt !== null);

export const poolOfCluster = (world: ReadWorld, cluster: ClusterId | null): PoolArray | undefined =>
  poolsIn(world).find(({ pool }) => pool.cluster === cluster);

/** An evicted node still has its drives in the pool (R-1508). */
export const poolOfHost = (world: ReadWorld, id: HostId): PoolArray | undefined =>
  poolsIn(world).find(({ pool }) => pool.servers.some(({ host }) => host === id));

export const serverIn = <Server extends { readonly host: HostId }>(
  { servers }: { readonly servers: readonly Server[] },
  id: HostId,
): Server => servers.find(({ host }) => host === id)!;

export const volumesIn = (world: ReadWorld, id: ArrayId) => readEach(world.luns, world.arrays[id].luns);

/**
 * R-1508. While the cluster is deciding which side continues, no running server is ruled out: the losing side must not
 * make the other one stale.
 */
export const isServerPresent = (world: ReadWorld, pool: ReadPool, server: ReadServer): boolean => {
  const { node, cluster } = world.hosts[server.host];
  const phase = node && world.nodes[node].phase;
  const { component } = world.clusters[pool.cluster];
  if (cluster !== pool.cluster || component === null || phase?.kind !== 'active') return false;
  const { phase: decision, members } = world.components[component];
  return decision.kind === 'stable'
    ? members.includes(node!) && phase.component === component
    : server.isPresent;
};
