/** Every configured node of a cluster and its witness, and whether each one votes now. */
import type { ClusterId, NodeId } from '../../../../simulation/domain/ids.ts';
import { witnessName } from '../../../../simulation/domain/clusters/quorum.ts';
import type { Cluster, NodeState } from '../../../../simulation/domain/records/failover-cluster.ts';
import type { ResourceState } from '../../../../simulation/domain/records/groups.ts';
import { countingModel, hasAssignedVote, votersAmong } from '../../../../simulation/domain/clusters/votes.ts';
import { clusterDiagnosisIn } from '../blocked.ts';
import type { DatacenterState } from '../../datacenter-store.ts';
import { shownState } from './node-state.ts';
import { useDerived } from '../rows.ts';
import { stableRows } from '../../memo/stable-rows.ts';

export type Voter = {
  id: string;
  name: string;
  state: NodeState | ResourceState | 'Waiting' | 'Cut off' | 'No heartbeat' | 'Coming online' | 'Reachable';
  /** It is a member, or a witness that is online. */
  isPresent: boolean;
  /** Assigned Vote and Current Vote, as Failover Cluster Manager has them. */
  assigned: boolean;
  current: boolean;
  /** It is present and has a current vote. */
  votes: boolean;
};
export type ClusterVoters = { id: ClusterId; voters: Voter[] };

const witnessState = (state: ResourceState): Voter['state'] =>
  state === 'OnlinePending' ? 'Coming online' : state;

/** A stopped cluster counts the nodes of its strongest side, which are waiting to form it, and the witness if they can win it. */
const presentIn = (cluster: Cluster, state: DatacenterState) => {
  const component = cluster.component === null ? undefined : state.tables.components.get(cluster.component);
  const sides = component ? [] : (clusterDiagnosisIn(state, cluster.id)?.sides ?? []);
  return { component, sides, counted: component?.members ?? sides.at(0)?.nodes ?? [] };
};

export const nodeVotes = (cluster: Cluster, node: NodeId, state: DatacenterState): boolean =>
  presentIn(cluster, state).counted.includes(node) && votersAmong(cluster, [node]) > 0;

const votersIn = (cluster: Cluster, state: DatacenterState): Voter[] => {
  const { tables } = state;
  const { component, sides, counted } = presentIn(cluster, state);
  const nodes = cluster.nodes.flatMap((id): Voter[] => {
    const node = tables.nodes.get(id);
    if (!node) return [];
    const isPresent = counted.includes(id);
    const [assigned, current] = [hasAssignedVote(cluster, id), votersAmong(cluster, [id]) > 0];
    const voter = { id, name: node.name, isPresent, assigned, current, votes: isPresent && current };
    if (sides.some((side) => side.nodes.includes(id)))
      return [{ ...voter, state: isPresent ? 'Waiting' : 'Cut off' }];
    // A dead node counts as a member until the others notice.
    return [
      {
        ...voter,
        state: isPresent && node.phase.kind !== 'active' ? 'No heartbeat' : shownState(node, tables),
      },
    ];
  });
  const witness = cluster.witness === null ? undefined : tables.resources.get(cluster.witness);
  if (!witness) return nodes;
  const isWon = sides.at(0)?.hasWitness ?? false;
  const isPresent = component ? witness.state === 'Online' : isWon;
  const current = countingModel(cluster) !== 'NM';
  const outside: Voter = {
    id: witness.id,
    name: witnessName(cluster.quorumModel).replace(/^./, (first) => first.toUpperCase()),
    isPresent,
    assigned: true,
    current,
    votes: isPresent && current,
    state: isWon ? 'Reachable' : witnessState(witness.state),
  };
  // With Disk Only the disk alone decides.
  return cluster.quorumModel === 'DO' ? [outside] : [...nodes, outside];
};

const votersOf = (state: DatacenterState): ClusterVoters[] =>
  [...state.tables.clusters.values()].map((cluster) => ({
    id: cluster.id,
    voters: votersIn(cluster, state),
  }));

export const voters = stableRows(votersOf);

const NO_VOTERS: readonly Voter[] = [];
export const useVoters = (cluster: ClusterId | null): readonly Voter[] =>
  useDerived(voters).find(({ id }) => id === cluster)?.voters ?? NO_VOTERS;
