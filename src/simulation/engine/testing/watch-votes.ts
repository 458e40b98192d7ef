/** Checks I-11 under dynamic quorum, independently of the engine: a stable cluster's votes match its members. */
import type { ClusterId } from '../../domain/ids.ts';
import type { SimMs } from '../../domain/units.ts';
import type { World } from '../kernel/world.ts';

/** Returns violations. `faultAt` is the time of the last fault, at which the votes must not change yet (R-1322). */
export const wrongVotes = (world: World, id: ClusterId, faultAt: SimMs | null): string[] => {
  const { name, votes, component, forced, quorumModel, witnessFailure } = world.clusters[id];
  if (votes === undefined || quorumModel === 'DO') return [];
  const { voters, witnessVotes, nodesWithoutVote, dynamicQuorum, lookAt } = votes;
  if (voters.some((node) => nodesWithoutVote.includes(node)))
    return [`I-11 a node of ${name} has a current vote without an assigned one`];
  if (!dynamicQuorum || component === null || component === forced || (lookAt ?? 0) > world.now) return [];
  const { members, phase, silences } = world.components[component];
  if (phase.kind !== 'stable' || silences.length > 0 || faultAt === world.now) return [];
  const up = members.filter((node) => !nodesWithoutVote.includes(node)).length;
  const hasWitness = quorumModel !== 'NM' && witnessFailure === null;
  const total = voters.length + Number(witnessVotes);
  const due = up % 2 === 1 ? up : up + (hasWitness ? 1 : -1);
  const isLastNode = up === 1 && hasWitness && witnessVotes && total === 3;
  return total === due || isLastNode ? [] : [`I-11 ${name} has ${total} votes for ${up} nodes`];
};
