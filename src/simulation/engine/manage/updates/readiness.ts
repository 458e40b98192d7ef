/** Whether a cluster can do without a node. */
import type { CauseId, ClusterId, HostId } from '../../../domain/ids.ts';
import { spareVotesOf } from '../../../domain/clusters/quorum.ts';
import { hasAssignedVote, isDynamic } from '../../../domain/clusters/votes.ts';
import { hostAnswers } from '../../../domain/hosts/ping.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { afterFreeze } from '../../../domain/outages/freezes.ts';
import { livingMembers, shownState } from '../../cluster/membership/component.ts';
import { votesOf } from '../../cluster/quorum/quorum.ts';
import { isActiveNode, vmsOf } from '../../cluster/resources/resource.ts';
import { witnessVotes } from '../../cluster/quorum/witness.ts';
import { poolOfCluster, serverIn } from '../../hardware/pools.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allEvents } from '../../kernel/history.ts';
import { listed } from '../../../domain/text/listed.ts';
import { can } from '../../../domain/versions/versions.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';
import { whyUnhealthy } from '../pools/health.ts';

/** `why` is a clause. `cause` is the event behind it, if one is recorded. */
export type UpdateObstacle = { why: string; cause?: CauseId };

export const hostsOf = (world: ReadWorld, cluster: ClusterId): HostId[] =>
  world.clusters[cluster].nodes.map((node) => world.nodes[node].host);

/** Refuses while the cluster is being updated or upgraded. */
export const checkHasNoRun = (world: ReadWorld, id: ClusterId, field: string): CheckResult => {
  const { updateRun, name: cluster } = world.clusters[id];
  return (
    updateRun &&
    refuse('update-in-progress', field, { cluster, what: updateRun.upgrade ? 'upgrade' : 'update' })
  );
};

/** Returns why a host is not on, or null. */
export const whyNotOn = (world: ReadWorld, id: HostId): UpdateObstacle | null => {
  const { name, power, node } = world.hosts[id];
  if (power.kind === 'on') return null;
  if (power.kind === 'off') return { why: `${name} is off`, cause: power.because };
  const { phase } = world.nodes[node!];
  const why = `${name} is ${power.after === 'stopError' ? 'restarting after a stop error' : 'starting'}`;
  return { why, ...(phase.kind === 'stopped' && { cause: phase.because }) };
};

/** Returns why a node is not a working member, or null. A paused node counts as working. */
export const whyLost = (world: ReadWorld, id: HostId): UpdateObstacle | null => {
  const { name, node, goingDown } = world.hosts[id];
  const { phase, hungUntil, leaving, quarantine } = world.nodes[node!];
  const because = (why: string): UpdateObstacle => ({ why: `${name} ${why}` });
  const off = whyNotOn(world, id);
  if (off !== null) return off;
  if (goingDown !== null) return because('is shutting down');
  if (quarantine) return { ...because('is quarantined'), cause: quarantine.because };
  if (phase.kind === 'stopped') return { ...because('has no running cluster service'), cause: phase.because };
  if (hungUntil !== null) return because('has a cluster service that is not responding');
  if (leaving !== null) return because('is stopping its cluster service');
  if (isActiveNode(world, node) && ['Up', 'Paused'].includes(shownState(world, node!))) return null;
  const removal = allEvents(world.history).findLast(
    ({ kind, ids }) => kind === 'nodeRemoved' && ids.node === node,
  );
  return { ...because('is not a member of the cluster'), ...(removal && { cause: removal.id }) };
};

/** Like `whyLost`, but also reports maintenance mode and evacuation. */
export const whyNotWorking = (world: ReadWorld, id: HostId): UpdateObstacle | null => {
  const { name, maintenance, evacuation } = world.hosts[id];
  const taken = maintenance ? 'is in maintenance mode' : evacuation && 'is being evacuated';
  return whyLost(world, id) ?? (taken && { why: `${name} ${taken}` });
};

export const isPaused = (world: ReadWorld, host: HostId): boolean =>
  world.nodes[world.hosts[host].node!].paused;

export const whyNotUp = (world: ReadWorld, id: HostId): UpdateObstacle | null => {
  const { name } = world.hosts[id];
  const paused = { why: `${name} is paused` };
  return whyNotWorking(world, id) ?? (isPaused(world, id) ? paused : null);
};

export const whyNoSpareVote = (world: ReadWorld, id: ClusterId): UpdateObstacle | null => {
  const cluster = world.clusters[id];
  const { component, quorumModel } = cluster;
  const members = livingMembers(world, component!);
  // A node that is restarted passes its vote on (R-1323).
  if (isDynamic(cluster) && members.filter((node) => hasAssignedVote(cluster, node)).length > 1) return null;
  const count = votesOf(world, id, members, witnessVotes(world, id));
  if (spareVotesOf(quorumModel, count, members.length) > 0) return null;
  return {
    why: `the cluster has ${count.votes} of ${count.total} votes and would stop without one of its nodes`,
  };
};

/** An administrator restarts each node from a management computer, and so must reach all of them. */
export const whyUnreachable = (world: ReadWorld, id: ClusterId): UpdateObstacle | null => {
  const silent = hostsOf(world, id)
    .map((host) => world.hosts[host])
    .find((host) => !hostAnswers({ from: null, links: [] }, host));
  return silent ? { why: `${silent.name} does not respond on its management network` } : null;
};

/** Returns the nodes that Cluster-Aware Updating skips: those that it gave up on, and those that are lost now. */
const failedIn = (world: ReadWorld, id: ClusterId): HostId[] => {
  const { os, updateRun } = world.clusters[id];
  const isAware = updateRun === null ? can(os, 'clusterAwareUpdating') : updateRun.cau !== undefined;
  return hostsOf(world, id).filter(
    (host) => isAware && (updateRun?.cau?.failed.includes(host) || whyLost(world, host) !== null),
  );
};

/** The default of MaxFailedNodes is about a third of the nodes. */
export const whyTooManyFailed = (world: ReadWorld, id: ClusterId): UpdateObstacle | null => {
  const failed = failedIn(world, id);
  if (failed.length <= Math.floor(world.clusters[id].nodes.length / 3)) return null;
  const names = listed(failed.map((host) => world.hosts[host].name));
  return { ...whyLost(world, failed.at(-1)!), why: `more than a third of its nodes failed (${names})` };
};

/** Returns why the cluster cannot spare a node now, or null. `out` is the node being updated, which may be paused. */
export const whyNotWhole = (
  world: ReadWorld,
  id: ClusterId,
  out: HostId | null = null,
): UpdateObstacle | null => {
  const failed = failedIn(world, id);
  for (const host of hostsOf(world, id).filter((one) => !failed.includes(one))) {
    const obstacle = (host === out ? whyNotWorking : whyNotUp)(world, host);
    if (obstacle !== null) return obstacle;
  }
  return whyTooManyFailed(world, id) ?? whyNoSpareVote(world, id);
};

const lostBesides = (world: ReadWorld, id: ClusterId, out: HostId): HostId[] =>
  hostsOf(world, id).filter((host) => host !== out && whyLost(world, host) !== null);

/** Returns the virtual machines that have failed since `out` was paused and do not run yet, if another node is lost. */
export const awaitingFailover = (world: ReadWorld, id: ClusterId, out: HostId) => {
  if (lostBesides(world, id, out).length === 0) return [];
  const since = world.nodes[world.hosts[out].node!].pausedSince ?? 0;
  return world.clusters[id].groups
    .flatMap((group) => vmsOf(world, group))
    .map((vm) => world.vms[vm])
    .filter(
      ({ phase, outage }) =>
        !isActive(phase) && outage?.planned === false && afterFreeze(outage).from >= since,
    );
};

/**
 * Returns why a node that is out for its turn is needed after all, or null. Cluster-Aware Updating tolerates lost nodes,
 * but not if the pool's data or the roles of those nodes now depend on its own (R-1394).
 */
export const whyNeeded = (world: ReadWorld, id: ClusterId, out: HostId): UpdateObstacle | null => {
  const lost = lostBesides(world, id, out);
  const pool = poolOfCluster(world, id)?.pool;
  // A server that is shutting down, or whose cluster service hangs, still counts in the pool.
  const unnoticed = pool && lost.find((host) => serverIn(pool, host).isPresent);
  if (unnoticed) return whyLost(world, unnoticed);
  const failed = awaitingFailover(world, id, out).find(
    ({ resource }) => world.resources[resource!].state === 'Failed',
  );
  if (failed === undefined) return whyUnhealthy(world, id, out);
  const obstacle = whyLost(world, lost[0])!;
  return { ...obstacle, why: `${obstacle.why}, and ${failed.name} has failed to start` };
};
