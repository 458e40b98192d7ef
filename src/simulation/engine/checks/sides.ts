/** Which nodes can reach each other, and which of them get the vote of the witness: the checks of forming a cluster. */
import type { QuorumSide, WitnessObstacle } from '../../domain/diagnosis.ts';
import type { Fault } from '../../domain/faults.ts';
import type { ClusterId, HostId, NodeId } from '../../domain/ids.ts';
import { isDatabaseStale } from '../cluster/quorum/database.ts';
import { votesOf } from '../cluster/quorum/quorum.ts';
import { connectedParts, fullyConnected, hasConnectivity, hasRoute } from '../cluster/membership/routes.ts';
import { witnessBarrier, witnessLun } from '../cluster/quorum/witness-reach.ts';
import { isTooSlow } from '../cluster/quorum/witness.ts';
import { isCutBetween } from '../hardware/network.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { copy } from '../kernel/copy.ts';
import { allOf } from '../kernel/small-tables.ts';
import { linkCutSince } from '../hardware/sites.ts';

/**
 * Returns why these nodes could not win the witness, or null. A missing domain controller is a separate reason
 * (`isLockedOut`).
 */
export const witnessObstacle = (
  world: ReadWorld,
  id: ClusterId,
  nodes: readonly NodeId[],
): WitnessObstacle | null => {
  const lun = witnessLun(world, id);
  if (lun?.broken) return 'diskFailed';
  const barriers = nodes.map((node) => witnessBarrier(world, id, world.nodes[node].host));
  if (!barriers.includes(null) && !barriers.includes('noDirectory'))
    return barriers.find((it) => it === 'shareDown' || it === 'wrongKey') ?? 'unreachable';
  if (lun === null && isDatabaseStale(world, id, nodes)) return 'newerDatabase';
  if (lun !== null && !world.arrays[lun.array].persistentReservations) return 'noReservations';
  return isTooSlow(world, id) ? 'slow' : null;
};

export const sideOf = (world: ReadWorld, id: ClusterId, nodes: NodeId[], hasWitness: boolean): QuorumSide => {
  const { votes, witnessVotes } = votesOf(world, id, nodes, hasWitness);
  return { nodes, hasWitness: witnessVotes, votes };
};

/** `sets` could form a cluster if they had the votes, the largest first. The `rest` have no cluster network, or are pruned. */
export const setsAmong = (
  world: ReadWorld,
  nodes: readonly NodeId[],
): { sets: NodeId[][]; rest: NodeId[] } => {
  const talk = (a: NodeId, b: NodeId) => hasRoute(world, world.nodes[a].host, world.nodes[b].host);
  const connected = nodes.filter((node) => hasConnectivity(world, node));
  const sets = connectedParts(connected, talk)
    .map((part) => fullyConnected(part, talk, null))
    .toSorted((a, b) => b.length - a.length);
  return { sets, rest: nodes.filter((node) => !sets.some((set) => set.includes(node))) };
};

/** Returns the sides among these nodes, the one with the most votes first. The witness goes to the strongest that can win it. */
export const sidesAmong = (world: ReadWorld, id: ClusterId, nodes: readonly NodeId[]): QuorumSide[] => {
  const { sets, rest } = setsAmong(world, nodes);
  const hasWitness = world.clusters[id].witness !== null;
  const votesIn = (set: NodeId[]) => votesOf(world, id, set, false).votes;
  const winner = sets
    .toSorted((a, b) => votesIn(b) - votesIn(a))
    .find((set) => hasWitness && witnessObstacle(world, id, set) === null);
  return [...sets, ...rest.map((node) => [node])]
    .map((set) => sideOf(world, id, set, set === winner))
    .toSorted((a, b) => b.votes - a.votes);
};

/**
 * Whether a fault is one reason why two hosts have no route. A fault of a single network does not count where all
 * traffic is cut.
 */
const separates = (world: ReadWorld, fault: Fault, a: HostId, b: HostId): boolean => {
  const isWhole = isCutBetween(world, a, b, null) && a !== b;
  if ('network' in fault) {
    const isUsed = world.hosts[a].nics.some(({ network }) => network === fault.network);
    if (isWhole || !isUsed || world.networks[fault.network].role === 0) return false;
    if (fault.kind === 'routeLoss') return fault.host === a && fault.other === b;
    return fault.kind === 'networkDown' || (fault.kind === 'nicFailure' && fault.host === a);
  }
  if (!isWhole) return false;
  if (fault.kind === 'siteLinkLoss')
    return (
      linkCutSince(world, a, b) !== null &&
      [a, b].every((host) => world.siteLinks[fault.siteLink].between.includes(world.hosts[host].site!))
    );
  if (fault.kind === 'split') return fault.hosts.includes(a) && !fault.hosts.includes(b);
  if (fault.kind === 'pairLoss') return fault.host === a && fault.other === b;
  if (fault.kind !== 'trunkLoss') return fault.kind === 'partition' && fault.host === a;
  const numberOf = (host: HostId) => world.nodes[world.hosts[host].node!].number;
  const isHere = world.hosts[fault.host].cluster === world.hosts[a].cluster;
  return isHere && numberOf(a) >= numberOf(fault.host) && numberOf(b) < numberOf(fault.host);
};

/** Returns the faults that separate these nodes from each other, or one of them from every cluster network. */
export const cutsAmong = (world: ReadWorld, nodes: readonly NodeId[]): Fault[] => {
  const hosts = nodes.map((node) => world.nodes[node].host);
  const apart = hosts.flatMap((a, i) =>
    hosts
      .filter((b) => (a === b ? !hasConnectivity(world, nodes[i]) : !hasRoute(world, a, b)))
      .map((b) => [a, b] as const),
  );
  return allOf(world.faults)
    .map(({ fault }) => copy(fault as Fault))
    .filter((fault) => apart.some(([a, b]) => separates(world, fault, a, b)));
};
