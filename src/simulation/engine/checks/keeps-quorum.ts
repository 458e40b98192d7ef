/** Whether a cluster keeps quorum when the service of a node is stopped (R-1682). */
import { countAmong } from '../../domain/clusters/votes.ts';
import type { NodeId } from '../../domain/ids.ts';
import { livingMembers } from '../cluster/membership/component.ts';
import { weigh, witnessState } from '../cluster/quorum/weights.ts';
import { whyCannotHoldWitness } from '../cluster/quorum/witness-reach.ts';
import { witnessVotes } from '../cluster/quorum/witness.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { refuse, type CheckResult } from './command-rule.ts';

/** Counts as the cluster will once the node has left: with the votes that dynamic quorum passes on, if it is on. */
const haveQuorum = (world: ReadWorld, cluster: ReadWorld['clusters'][string], rest: NodeId[]): boolean => {
  if (rest.length === 0 || cluster.component === cluster.forced) return rest.length > 0;
  const isHeld =
    witnessVotes(world, cluster.id) &&
    rest.some((node) => whyCannotHoldWitness(world, cluster.id, node) === null);
  const witness = isHeld ? witnessState(world, cluster) : 'failed';
  const weighed = cluster.votes && { votes: { ...cluster.votes, ...weigh(world, cluster, rest, witness) } };
  const { votes, need } = countAmong({ ...cluster, ...weighed }, rest, isHeld);
  return votes >= need;
};

/** Refuses if stopping this node would cost quorum. Nodes that are already leaving count as gone. */
export const checkKeepsQuorumWithout = (world: ReadWorld, id: NodeId): CheckResult => {
  const cluster = world.clusters[world.nodes[id].cluster];
  const members = cluster.component === null ? [] : livingMembers(world, cluster.component);
  const rest = members.filter((node) => node !== id && world.nodes[node].leaving === null);
  return !members.includes(id) || haveQuorum(world, cluster, rest)
    ? null
    : refuse('stop-costs-quorum', 'host', { host: world.nodes[id].name, cluster: cluster.name });
};
