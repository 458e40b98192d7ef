/** Which nodes can exchange heartbeats. A route is a pair of nodes and a network; a pair needs only one. */
import { crossSiteOf } from '../../../domain/clusters/cluster-networks.ts';
import type { HostId, NetworkId, NodeId } from '../../../domain/ids.ts';
import { carries, cutSince, isCutBetween } from '../../hardware/network.ts';
import type { ReadWorld } from '../../kernel/context.ts';

/**
 * Whether none of a host's adapters is assigned to a network, as when the datacenter file omits them. Its heartbeats
 * then use an implicit route that can only be cut as a whole.
 */
export const isUnwired = (world: ReadWorld, host: HostId): boolean =>
  world.hosts[host].nics.every(({ network }) => network === null);

/** Whether the cluster may use a network. Networks with role 0 carry no heartbeats (I-35). */
const isEnabled = (world: ReadWorld, network: string | null): boolean =>
  network !== null && world.networks[network].role !== 0;

export const hasRoute = (world: ReadWorld, a: HostId, b: HostId): boolean =>
  isUnwired(world, a) || isUnwired(world, b)
    ? !isCutBetween(world, a, b, null)
    : world.hosts[a].nics.some(({ network }) => isEnabled(world, network) && carries(world, a, b, network!));

/** Whether the hosts of two nodes are on and have a route, whether or not their cluster services run. */
export const reaches = (world: ReadWorld, a: NodeId, b: NodeId): boolean => {
  const [from, to] = [world.nodes[a].host, world.nodes[b].host];
  return (
    world.hosts[from].power.kind === 'on' && world.hosts[to].power.kind === 'on' && hasRoute(world, from, to)
  );
};

/** Whether two nodes are both active and reach each other. */
export const exchangesHeartbeats = (world: ReadWorld, a: NodeId, b: NodeId): boolean =>
  world.nodes[a].phase.kind === 'active' && world.nodes[b].phase.kind === 'active' && reaches(world, a, b);

/**
 * Returns the network for other traffic than heartbeats between two hosts, preferring a cluster-only network. Returns
 * null for the implicit route of an unwired host, and undefined if there is no route.
 */
export const networkBetween = (world: ReadWorld, a: HostId, b: HostId): NetworkId | null | undefined => {
  if (isUnwired(world, a) || isUnwired(world, b)) return isCutBetween(world, a, b, null) ? undefined : null;
  const shared = world.hosts[a].nics.flatMap(({ network }) =>
    network !== null && isEnabled(world, network) && carries(world, a, b, network) ? [network] : [],
  );
  return shared.find((network) => world.networks[network].role === 1) ?? shared[0];
};

/** Whether a node has a link on any network that the cluster may use. Always true for an unwired host. */
export const hasConnectivity = (world: ReadWorld, node: NodeId): boolean => {
  const { host } = world.nodes[node];
  return (
    isUnwired(world, host) ||
    world.hosts[host].nics.some(({ network, link }) => link === 'up' && isEnabled(world, network))
  );
};

/** When a cluster-enabled interface of the host last changed. */
export const linksChangedAt = (world: ReadWorld, host: HostId): number =>
  Math.max(0, ...world.hosts[host].nics.map(({ network, since }) => (isEnabled(world, network) ? since : 0)));

/** A route between two nodes, with its heartbeat settings. */
type Route = { lostAt: number | null; delayMs: number; threshold: number };

export const subnetsOn = (world: ReadWorld, host: HostId, network: string): string[] =>
  world.hosts[host].nics
    .filter((nic) => nic.network === network)
    .map((nic) => nic.subnet ?? world.networks[network].subnet);

/** Returns the cross-site heartbeat settings if they apply to two hosts (R-1301). */
const beatAcrossSites = (world: ReadWorld, cluster: ReadWorld['clusters'][string], a: HostId, b: HostId) =>
  world.hosts[a].site === world.hosts[b].site ? null : crossSiteOf(cluster);

/**
 * Returns the heartbeat settings between two hosts on a network, which differ across subnets and sites. Returns null if
 * either host has no port on it.
 */
export const beatBetween = (
  world: ReadWorld,
  cluster: ReadWorld['clusters'][string],
  [a, b]: readonly [HostId, HostId],
  network: NetworkId,
): ReadWorld['clusters'][string]['heartbeat'] | null => {
  const [mine, theirs] = [subnetsOn(world, a, network), subnetsOn(world, b, network)];
  if (mine.length === 0 || theirs.length === 0) return null;
  const bySubnet = mine.some((subnet) => theirs.includes(subnet)) ? cluster.heartbeat : cluster.crossSubnet;
  return beatAcrossSites(world, cluster, a, b) ?? bySubnet;
};

/** Returns the routes between two nodes, lost or not. Nodes that share no enabled network get a single implicit route. */
export const routesOf = (world: ReadWorld, a: NodeId, b: NodeId): Route[] => {
  const { host, cluster } = world.nodes[a];
  const other = world.nodes[b].host;
  const { heartbeat, networks } = world.clusters[cluster];
  const routes = networks.flatMap((network): Route[] => {
    const beat = beatBetween(world, world.clusters[cluster], [host, other], network);
    return beat === null || !isEnabled(world, network)
      ? []
      : [{ lostAt: cutSince(world, host, other, network), ...beat }];
  });
  if (routes.length > 0) return routes;
  return [{ lostAt: null, ...(beatAcrossSites(world, world.clusters[cluster], host, other) ?? heartbeat) }];
};

type Talks = (a: NodeId, b: NodeId) => boolean;

/** Splits the nodes into sets that are connected directly or through other nodes, ordered by their first node. */
export const connectedParts = (nodes: readonly NodeId[], talk: Talks): NodeId[][] => {
  const parts: NodeId[][] = [];
  const left = new Set(nodes);
  for (const first of nodes) {
    if (!left.delete(first)) continue;
    const part = [first];
    for (const node of part)
      for (const other of left)
        if (talk(node, other)) {
          left.delete(other);
          part.push(other);
        }
    parts.push(nodes.filter((node) => part.includes(node)));
  }
  return parts;
};

/**
 * Returns the largest set in which every node reaches every other (rule R-31). Ties go to the set with `favorite`, then
 * to the lowest node numbers. `nodes` must be sorted by number.
 */
export const fullyConnected = (nodes: readonly NodeId[], talk: Talks, favorite: NodeId | null): NodeId[] => {
  let best: NodeId[] = [];
  const better = (set: readonly NodeId[]): boolean => {
    if (set.length !== best.length) return set.length > best.length;
    return favorite !== null && set.includes(favorite) && !best.includes(favorite);
  };
  // Searches the subsets in lexicographic order, so the first of equally large sets has the lowest numbers. 64 nodes
  // have too many subsets to try, so a branch is dropped as soon as it cannot beat `best`.
  const grow = (set: NodeId[], candidates: readonly NodeId[]): void => {
    if (better(set)) best = set;
    for (const [i, node] of candidates.entries()) {
      const rest = candidates.slice(i + 1);
      if (!better([...set, node, ...rest])) return;
      grow(
        [...set, node],
        rest.filter((other) => talk(node, other)),
      );
    }
  };
  grow([], nodes);
  return best;
};
