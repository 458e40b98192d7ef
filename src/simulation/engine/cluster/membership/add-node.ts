/** Adds a host as a node to a running cluster. */
import type { ClusterId, HostId, NodeId } from '../../../domain/ids.ts';
import { can, VERSIONS } from '../../../domain/versions/versions.ts';
import { answers } from '../../hardware/directory.ts';
import { addNetworkLinks } from '../../hardware/links.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { newNode } from '../../records/clusters.ts';
import { adviseDisks, adviseQuorum } from '../quorum/advice.ts';
import { livingMembers } from './component.ts';
import { writeDatabase } from '../quorum/database.ts';
import { nodeIsAvailable } from '../groups/failback.ts';
import { watchForced } from './meeting.ts';
import { votesOf } from '../quorum/quorum.ts';
import { setWeights } from '../quorum/weights.ts';
import { hasRoute } from './routes.ts';
import { adoptShutdownTimeout } from './shutdown-timeout.ts';
import { lacksDisk } from '../quorum/witness-reach.ts';
import { keepVmVersions, localVmsOf } from '../../hardware/version.ts';
import { nextVersion } from '../../../domain/versions/rolling-upgrade.ts';
import { OS_NAMES, type ClusterOs } from '../../../domain/versions/cluster-os.ts';

/** Adding a node takes as long as any other join (rules ). */
export const JOINS_MS = 5_000;

/** Returns a member that the host cannot reach, if any. */
export const unreachableMember = (world: ReadWorld, cluster: ClusterId, host: HostId): NodeId | undefined =>
  livingMembers(world, world.clusters[cluster].component!).find(
    (node) => !hasRoute(world, host, world.nodes[node].host),
  );

/**
 * Whether a trunk between the cluster's switches is cut. No node may be added or evicted meanwhile, because the two
 * sides of the cut are derived from the node list.
 */
export const isTrunkCut = (world: ReadWorld, cluster: ClusterId): boolean =>
  Object.values(world.faults).some(
    ({ fault }) => fault.kind === 'trunkLoss' && world.hosts[fault.host].cluster === cluster,
  );

/** Returns the versions that the nodes of a cluster may run (R-2000). */
export const acceptedVersions = ({ os }: { os: ClusterOs }): ClusterOs[] =>
  [os, nextVersion(os) ?? []].flat();

/** Returns why the host cannot be added, or null. Conditions may have changed while it was being configured. */
const whyNot = (world: ReadWorld, cluster: ClusterId, host: HostId): string | null => {
  const { power, goingDown, os } = world.hosts[host];
  if (power.kind !== 'on' || goingDown !== null) return 'the host is no longer on';
  if (world.clusters[cluster].component === null) return 'the cluster is down';
  if (os !== null && !acceptedVersions(world.clusters[cluster]).includes(os))
    return `the cluster no longer accepts ${OS_NAMES[os]}`;
  const maxNodes = VERSIONS[world.clusters[cluster].os].nodes;
  if (world.clusters[cluster].nodes.length >= maxNodes) return `the cluster already has ${maxNodes} nodes`;
  if (isTrunkCut(world, cluster)) return 'the trunk between the switches of the cluster is cut';
  if (!answers(world, 'directory')) return 'no domain controller responded';
  if (lacksDisk(world, cluster, host)) return 'the host cannot reach the witness disk';
  const unreachable = unreachableMember(world, cluster, host);
  return unreachable === undefined
    ? null
    : `the host cannot communicate with ${world.nodes[unreachable].name}`;
};

/**
 * Rule: adds a host whose cluster service has been configured, or reports why it cannot be added. Retries while the
 * members are regrouping or missing heartbeats.
 */
export const nodeIsAdded: Rule<'cluster' | 'host'> = (ctx, ids) => {
  const [cluster, host] = [ids.cluster, ids.host];
  const reason = whyNot(ctx.world, cluster, host);
  if (reason !== null) {
    ctx.emit('nodeNotAdded', { host, cluster }, { data: { reason } });
    return;
  }
  const { phase, silences } = ctx.world.components[ctx.world.clusters[cluster].component!];
  if (phase.kind === 'stable' && silences.length === 0) return addNode(ctx, cluster, host);
  ctx.after(
    timingOf(ctx.world).joinPoll,
    'cluster.nodeIsAdded',
    { cluster, host },
    { class: PRIORITY.regroup },
  );
};

/** The lowest number that no node of the cluster has (rule R-03). */
const freeNumber = (world: ReadWorld, cluster: ClusterId): number => {
  const taken = world.clusters[cluster].nodes.map((node) => world.nodes[node].number);
  let number = 1;
  while (taken.includes(number)) number += 1;
  return number;
};

/**
 * Adds the host as a node (event 1007). It becomes a voter and a member in the same instant, so that quorum is never
 * weakened. It may own every resource that has no list of possible owners.
 */
const addNode = (ctx: Ctx, clusterId: ClusterId, host: HostId): void => {
  const id: NodeId = `node:${ctx.newNumber('node')}`;
  const { os, dbEpoch } = ctx.world.clusters[clusterId];
  const component = ctx.world.clusters[clusterId].component!;
  ctx.add(
    'nodes',
    newNode({
      id,
      number: freeNumber(ctx.world, clusterId),
      name: ctx.world.hosts[host].name,
      host,
      cluster: clusterId,
      phase: { kind: 'active', since: ctx.world.now, component },
      dbEpoch,
    }),
  );
  const edited = ctx.edit('hosts', host);
  keepVmVersions(ctx, localVmsOf(ctx.world, host), edited.os ?? os, os);
  edited.node = id;
  edited.cluster = clusterId;
  edited.hostGroup = ctx.world.hosts[ctx.world.nodes[ctx.world.clusters[clusterId].nodes[0]].host].hostGroup;
  adoptShutdownTimeout(edited, ctx.world.clusters[clusterId].os);
  const byNumber = (a: NodeId, b: NodeId) => ctx.world.nodes[a].number - ctx.world.nodes[b].number;
  const cluster = ctx.edit('clusters', clusterId);
  cluster.nodes = [...cluster.nodes, id].sort(byNumber);
  cluster.epoch += 1;
  for (const { network } of edited.nics)
    if (network !== null && !cluster.networks.includes(network)) cluster.networks.push(network);
  if (can(os, 'liveMigration')) addNetworkLinks(ctx.world as World, host);
  const membership = ctx.edit('components', component);
  membership.members = [...membership.members, id].sort(byNumber);
  setWeights(ctx, clusterId);
  const { total, need } = votesOf(ctx.world, clusterId, [], false);
  const eventId = ctx.emit('nodeAdded', { host, cluster: clusterId }, { data: { total, need } });
  writeDatabase(ctx, clusterId, eventId);
  adviseQuorum(ctx, clusterId, eventId);
  adviseDisks(ctx, clusterId, host, eventId);
  const joined = ctx.emit('nodeJoined', { node: id, cluster: clusterId }, { cause: eventId });
  ctx.after(0, 'cluster.countAgain', { cluster: clusterId }, { class: PRIORITY.quorum, cause: joined });
  watchForced(ctx, clusterId, joined);
  nodeIsAvailable(ctx, id, joined);
};
