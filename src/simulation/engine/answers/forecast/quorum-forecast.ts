/** Derives the quorum outcome of a cluster from the plays of an action. */
import type { FoundingHosts, QuorumForecast, VoteCount } from '../../../domain/forecasts/action-forecast.ts';
import type { SimEvent } from '../../../domain/events.ts';
import type { ClusterId, HostId } from '../../../domain/ids.ts';
import { spareVotesOf } from '../../../domain/clusters/quorum.ts';
import { votersOf } from '../../../domain/clusters/votes.ts';
import { same } from '../../../../lib/same.ts';
import { componentsOf, livingMembers } from '../../cluster/membership/component.ts';
import { votesOf } from '../../cluster/quorum/quorum.ts';
import { witnessVotes } from '../../cluster/quorum/witness.ts';
import type { World } from '../../kernel/world.ts';
import { estimateOf, type PlayEnding } from './play.ts';

/** Returns the votes of the membership that runs the cluster; null if the cluster is down. */
export const countOf = (world: World, id: ClusterId): VoteCount | null => {
  const { component, quorumModel } = world.clusters[id];
  if (component === null) return null;
  const members = livingMembers(world, component);
  const count = votesOf(world, id, members, witnessVotes(world, id));
  const { votes, total, need } = count;
  const isOfNode = total === 1 && votesOf(world, id, members, false).votes === 1;
  const voter = isOfNode && members.find((node) => votersOf(world.clusters[id]).includes(node));
  return {
    nodes: members.length,
    votes,
    total,
    need,
    spare: spareVotesOf(quorumModel, count, members.length),
    ...(voter && { voter: world.nodes[voter].host }),
  };
};

export const isWitnessOnline = ({ clusters, resources }: World, id: ClusterId): boolean => {
  const { witness } = clusters[id];
  return witness !== null && resources[witness].state === 'Online';
};

/**
 * Returns the hosts that formed the cluster, or null if it was forced. `copy` is a play of `world` in which it has just
 * started.
 */
export const foundersOf = (world: World, copy: World, id: ClusterId): FoundingHosts | null => {
  const { component, forced } = copy.clusters[id];
  if (component === null || component === forced) return null;
  const members = livingMembers(copy, component);
  const { votes, need } = votesOf(copy, id, members, false);
  return {
    hosts: copy.clusters[id].nodes.flatMap((node) => (members.includes(node) ? copy.nodes[node].host : [])),
    ...(votes < need && { witness: isWitnessOnline(world, id) ? 'online' : 'failed' }),
  };
};

/** Returns the votes with which a cluster stopped; null if it stopped because its last node had left. */
const countAtStop = (events: readonly SimEvent[], down: SimEvent): VoteCount | null => {
  const lost = events.find(({ id, kind }) => id === down.cause && kind === 'quorumLost');
  if (!lost) return null;
  const nodes = events.filter(({ kind, cause }) => kind === 'serviceStopped' && cause === lost.id).length;
  const { votes, total, need } = lost.data!;
  return { nodes, votes: Number(votes), total: Number(total), need: Number(need), spare: 0 };
};

type Watched = PlayEnding & { whileAway: VoteCount | null; founders: FoundingHosts | null };
type Seen = Pick<QuorumForecast, 'outcome' | 'count' | 'blurredBy'> & { backMs: number | null };

/** Whether a forced membership runs, or is about to, beside another one. No single count is true of both. */
export const isSplit = ({ clusters, nodes }: World, id: ClusterId): boolean => {
  const { component, forced, nodes: own } = clusters[id];
  const isForming = own.some((node) => {
    const { phase } = nodes[node];
    return phase.kind === 'forming' && phase.forced;
  });
  return component !== null && (isForming || (forced !== null && forced !== component));
};

const seenIn = (world: World, id: ClusterId, { after, events, isComplete, whileAway }: Watched): Seen => {
  const { component, forced } = after.clusters[id];
  const own = events.filter(({ ids }) => ids.cluster === id);
  const formed = own.findLast(({ kind }) => kind === 'clusterFormed' || kind === 'clusterForced');
  const backMs = formed && component !== null ? formed.at - world.now : null;
  const down = own.find(({ kind }) => kind === 'clusterDown');
  if (down) return { outcome: 'lost', count: countAtStop(events, down), backMs };
  // The sides of a partition still compete for the witness, so the winner may be one that is shown without quorum.
  const isContested = componentsOf(world, id).length > 1 && own.some(({ kind }) => kind === 'arbitrationWon');
  if (isContested || isSplit(world, id) || isSplit(after, id))
    return { outcome: 'unknown', count: null, backMs: null, blurredBy: 'split' };
  if (!isComplete) return { outcome: 'unknown', count: null, backMs: null };
  if (component === null) return { outcome: 'staysDown', count: null, backMs };
  const wasUp = world.clusters[id].component !== null;
  // A membership that was forced may have run the cluster with too few votes in between.
  const count = wasUp && whileAway && whileAway.votes >= whileAway.need ? whileAway : countOf(after, id);
  if (component === forced) return { outcome: 'forced', count, backMs };
  return { outcome: wasUp ? 'kept' : 'starts', count, backMs };
};

/** Adds the members other than `host` that are going down anyway, if they are exactly the nodes missing from the count. */
export const withGoingDown = (world: World, host: HostId, forecast: QuorumForecast): QuorumForecast => {
  const { component } = world.clusters[forecast.cluster];
  const others = (component === null ? [] : livingMembers(world, component))
    .map((id) => world.nodes[id])
    .filter((node) => node.host !== host);
  const goingDown = others.flatMap((node) =>
    node.leaving !== null || world.hosts[node.host].goingDown !== null ? node.host : [],
  );
  const isLacking = goingDown.length > 0 && forecast.count?.nodes === others.length - goingDown.length;
  return isLacking ? { ...forecast, goingDown } : forecast;
};

/** `endings` starts with the typical play. */
export const quorumForecast = (
  world: World,
  cluster: ClusterId,
  endings: readonly Watched[],
): QuorumForecast => {
  const all = endings.map((ending) => seenIn(world, cluster, ending));
  const [{ outcome, count, blurredBy }] = all;
  if (all.some((seen) => seen.outcome !== outcome))
    return { cluster, outcome: 'uncertain', count: null, backAfter: null };
  const times = all.flatMap(({ backMs }) => backMs ?? []);
  const arbitrates =
    outcome === 'kept' &&
    endings.every(({ events }) =>
      events.some(({ kind, ids }) => kind === 'arbitrationWon' && ids.cluster === cluster),
    );
  const backAfter = times.length === all.length ? estimateOf(times) : null;
  const [{ founders }] = endings;
  const isBackAlike = outcome === 'lost' && backAfter && endings.every((one) => same(one.founders, founders));
  const { voter, ...votes } = count ?? {};
  return {
    cluster,
    outcome,
    count: all.every((seen) => seen.count?.voter === voter) ? count : count && (votes as VoteCount),
    backAfter,
    ...(isBackAlike && founders && { backWith: founders }),
    ...(arbitrates && { arbitrates }),
    ...(blurredBy && { blurredBy }),
  };
};
