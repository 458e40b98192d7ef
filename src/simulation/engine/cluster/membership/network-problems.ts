/** Detects and logs problems of network interfaces and networks. They never cause a group to move. */
import { crossSiteOf } from '../../../domain/clusters/cluster-networks.ts';
import type { CauseId, ClusterId, NetworkId, NodeId } from '../../../domain/ids.ts';
import type { NetworkProblem } from '../../../domain/records/failover-cluster.ts';
import type { SimMs } from '../../../domain/units.ts';
import { hasLink, isCutBetween, isPlugged } from '../../hardware/network.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { exchangesHeartbeats, subnetsOn } from './routes.ts';
import { silenceFrom } from './silence.ts';

type Problem = Pick<NetworkProblem, 'network' | 'node' | 'state'>;

const same = (a: Problem, b: Problem): boolean =>
  a.network === b.network && a.node === b.node && a.state === b.state;

/** Returns the active nodes that have an interface on the network. */
const nodesOn = (world: ReadWorld, cluster: ClusterId, network: NetworkId): NodeId[] =>
  world.clusters[cluster].nodes.filter(
    (id) => world.nodes[id].phase.kind === 'active' && isPlugged(world, world.nodes[id].host, network),
  );

/**
 * Whether this network drops the traffic between two nodes although their links are up, while another route still
 * connects them.
 */
const isSilent = (world: ReadWorld, a: NodeId, b: NodeId, network: NetworkId): boolean =>
  isCutBetween(world, world.nodes[a].host, world.nodes[b].host, network) && exchangesHeartbeats(world, a, b);

const problemsOn = (world: ReadWorld, cluster: ClusterId, network: NetworkId): Problem[] => {
  const nodes = nodesOn(world, cluster, network);
  const linked = nodes.filter((id) => hasLink(world, world.nodes[id].host, network));
  if (nodes.length > 1 && linked.length === 0) return [{ network, node: null, state: 'down' }];
  const failed = nodes.filter((id) => !linked.includes(id));
  const missed = (a: NodeId) => linked.filter((b) => a !== b && isSilent(world, a, b, network));
  const apart = linked.filter((a) => missed(a).length > 0);
  return [
    ...failed.map((node): Problem => ({ network, node, state: 'failed' })),
    ...apart
      .filter((a) => missed(a).length === linked.length - 1)
      .map((node): Problem => ({ network, node, state: 'unreachable' })),
    ...(apart.length > 0 ? [{ network, node: null, state: 'partitioned' } as const] : []),
  ];
};

/** Returns all current problems, reported or not. Networks that the cluster may not use are ignored. */
const problemsOf = (world: ReadWorld, cluster: ClusterId): Problem[] =>
  world.clusters[cluster].networks
    .filter((network) => world.networks[network].role !== 0)
    .flatMap((network) => problemsOn(world, cluster, network));

/**
 * Whether a known problem still exists although `problemsOf` does not list it. A failed interface is not listed if the
 * whole network is down. A down network is not listed if only one active node is on it. Dropped traffic is not listed
 * if the two nodes have lost all contact.
 */
const persists = (world: ReadWorld, cluster: ClusterId, { state, node, network }: Problem): boolean => {
  const monitoringNodes = nodesOn(world, cluster, network);
  if (state === 'down')
    return (
      monitoringNodes.length > 0 &&
      !monitoringNodes.some((id) => hasLink(world, world.nodes[id].host, network))
    );
  if (node !== null && world.nodes[node].phase.kind !== 'active') return false;
  if (state === 'failed') return !hasLink(world, world.nodes[node!].host, network);
  const hosts = world.clusters[cluster].nodes.map((id) => world.nodes[id].host);
  const from = node === null ? hosts : [world.nodes[node].host];
  return from.some((a) => hosts.some((b) => a !== b && isCutBetween(world, a, b, network)));
};

/**
 * Whether a problem ended because the interface or network works again, rather than because its node left the
 * membership.
 */
const hasRecovered = (world: ReadWorld, cluster: ClusterId, { node, network }: Problem): boolean =>
  nodesOn(world, cluster, network).some(
    (id) => (node === null || id === node) && hasLink(world, world.nodes[id].host, network),
  );

const isThere = (world: ReadWorld, cluster: ClusterId): ((it: Problem) => boolean) => {
  const present = problemsOf(world, cluster);
  return (it) => present.some((other) => same(it, other)) || persists(world, cluster, it);
};

/**
 * Returns the heartbeat settings that detect a problem: cross-site or cross-subnet if all affected pairs of nodes span
 * sites or subnets.
 */
const beatOf = (world: ReadWorld, cluster: ClusterId, { network, node }: Problem) => {
  const { heartbeat, crossSubnet, nodes } = world.clusters[cluster];
  const subnets = (id: NodeId) => subnetsOn(world, world.nodes[id].host, network);
  const pairs = (node === null ? nodes : [node]).flatMap((a) =>
    nodes.filter((b) => a !== b && subnets(b).length > 0).map((b) => [subnets(a), subnets(b)] as const),
  );
  const siteOf = (id: NodeId) => world.hosts[world.nodes[id].host].site;
  const isAloneInSite = (a: NodeId) => nodes.every((b) => a === b || siteOf(a) !== siteOf(b));
  const crossSite = crossSiteOf(world.clusters[cluster]);
  if (crossSite && pairs.length > 0 && (node === null ? nodes : [node]).every(isAloneInSite))
    return crossSite;
  const apart = pairs.every(([mine, theirs]) => !mine.some((one) => theirs.includes(one)));
  return pairs.length > 0 && apart ? crossSubnet : heartbeat;
};

const silenceOf = (world: ReadWorld, cluster: ClusterId, problem: Problem, at: SimMs) => {
  const { delayMs, threshold } = beatOf(world, cluster, problem);
  return silenceFrom(at, delayMs, threshold);
};

/** Records new problems and drops resolved ones, and schedules the events for both. */
export const refreshNetworkProblems = (ctx: Ctx, id: ClusterId): void => {
  const { networkTroubles } = ctx.world.clusters[id];
  const present = problemsOf(ctx.world, id);
  const known = networkTroubles.filter(isThere(ctx.world, id));
  const isDown = (network: NetworkId) =>
    known.some((other) => other.network === network && other.state === 'down');
  const fresh = present.filter(
    (it) => !networkTroubles.some((other) => same(it, other)) && !isDown(it.network),
  );
  const over = networkTroubles.filter((it) => !known.includes(it));
  if (fresh.length === 0 && over.length === 0) return;
  const { now } = ctx.world;
  const ending = over.filter((it) => it.reported && hasRecovered(ctx.world, id, it));
  const cluster = ctx.edit('clusters', id);
  cluster.networkTroubles = [
    ...[...known, ...ending].map((it) => ({ ...it })),
    ...fresh.map((it) => ({ ...it, since: now, reported: false })),
  ];
  const lasting = new Set(fresh.map((it) => silenceOf(ctx.world, id, it, now).downAt));
  for (const at of lasting)
    ctx.after(at - now, 'cluster.troubleLasts', { cluster: id }, { class: PRIORITY.heartbeat });
  const heard = new Set(ending.map((it) => silenceOf(ctx.world, id, it, now).firstLostAt));
  for (const at of heard)
    ctx.after(at - now, 'cluster.troubleEnds', { cluster: id }, { class: PRIORITY.heartbeat });
};

/** Restarts the timers for reporting problems and recoveries after the heartbeat settings have changed. */
export const recountNetworkProblems = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const { now } = ctx.world;
  for (const problem of ctx.edit('clusters', id).networkTroubles) {
    const { firstLostAt, downAt } = silenceOf(ctx.world, id, problem, now);
    const [at, rule] = problem.reported
      ? ([firstLostAt, 'cluster.troubleEnds'] as const)
      : ([downAt, 'cluster.troubleLasts'] as const);
    if (!problem.reported) problem.since = now;
    ctx.after(at - now, rule, { cluster: id }, { class: PRIORITY.heartbeat, cause });
  }
};

const REPORTS = {
  failed: 'interfaceFailed',
  unreachable: 'interfaceUnreachable',
  partitioned: 'networkPartitioned',
  down: 'networkUnavailable',
} as const;

const about = (cluster: ClusterId, { network, node }: Problem) =>
  node === null ? { cluster, network } : { cluster, network, node };

/** Rule: reports the problems that have lasted for the heartbeat threshold (rule R-12). */
export const networkProblemPersists: Rule<'cluster'> = (ctx, ids) => {
  const cluster = ctx.edit('clusters', ids.cluster);
  const there = isThere(ctx.world, cluster.id);
  // A node that has left meanwhile reports nothing.
  cluster.networkTroubles = cluster.networkTroubles.filter((it) => it.reported || there(it));
  for (const problem of cluster.networkTroubles) {
    const { downAt } = silenceOf(ctx.world, cluster.id, problem, problem.since);
    if (problem.reported || downAt !== ctx.world.now) continue;
    problem.reported = true;
    ctx.emit(REPORTS[problem.state], about(cluster.id, problem));
  }
};

/** Rule: reports a recovery at the first good heartbeat, unless the problem has returned. */
export const networkProblemEnds: Rule<'cluster'> = (ctx, ids) => {
  const cluster = ctx.edit('clusters', ids.cluster);
  const there = isThere(ctx.world, cluster.id);
  const beats = (it: Problem) =>
    silenceOf(ctx.world, cluster.id, it, ctx.world.now).firstLostAt === ctx.world.now;
  const over = cluster.networkTroubles.filter((it) => it.reported && !there(it) && beats(it));
  cluster.networkTroubles = cluster.networkTroubles.filter((it) => !over.includes(it));
  for (const it of over) ctx.emit(it.node === null ? 'networkUp' : 'interfaceUp', about(cluster.id, it));
};

/** Rule: rechecks the networks, because another node has begun to monitor its interfaces. */
export const networksChange: Rule<'cluster'> = (ctx, ids) => refreshNetworkProblems(ctx, ids.cluster);
