import type { QuorumCount } from '../../../domain/clusters/quorum.ts';
import { countAmong } from '../../../domain/clusters/votes.ts';
import type { ClusterId, NodeId } from '../../../domain/ids.ts';
import type { ReadWorld } from '../../kernel/context.ts';

/** Counts the votes of a set of members, with or without the witness. */
export const votesOf = (
  world: ReadWorld,
  cluster: ClusterId,
  members: readonly NodeId[],
  witness: boolean,
): QuorumCount => countAmong(world.clusters[cluster], members, witness);

/** Whether these nodes have enough votes, if necessary with that of the witness. */
export const sufficeWithWitness = (
  world: ReadWorld,
  cluster: ClusterId,
  nodes: readonly NodeId[],
): boolean => {
  const { votes, need } = votesOf(world, cluster, nodes, true);
  return votes >= need;
};
