/** The settings of the votes of a cluster, and the votes of a node, as rows of a property list. */
import type { NameOf } from '../../../../simulation/domain/outages/event-text.ts';
import type { NodeId } from '../../../../simulation/domain/ids.ts';
import type { Cluster } from '../../../../simulation/domain/records/failover-cluster.ts';
import { hasAssignedVote, isDynamic, votersAmong } from '../../../../simulation/domain/clusters/votes.ts';
import type { Property } from '../../../ui/controls/property-list.tsx';

export const clusterVoteProperties = (cluster: Cluster | undefined, nameOf: NameOf): Property[] => {
  if (!cluster?.votes) return [];
  const { lowerPriorityNode, preferredSite } = cluster.votes;
  return [
    { name: 'Dynamic quorum', word: 'dynamicQuorum', value: isDynamic(cluster) ? 'On' : 'Off' },
    ...(lowerPriorityNode ? [{ name: 'Node that loses a tie', value: nameOf(lowerPriorityNode) }] : []),
    ...(preferredSite ? [{ name: 'Preferred site', value: nameOf(preferredSite) }] : []),
  ];
};

export const nodeVoteProperties = (cluster: Cluster | undefined, node: NodeId): Property[] =>
  cluster?.votes && cluster.quorumModel !== 'DO'
    ? [
        { name: 'Assigned Vote', word: 'vote', value: Number(hasAssignedVote(cluster, node)) },
        { name: 'Current Vote', word: 'dynamicQuorum', value: votersAmong(cluster, [node]) },
      ]
    : [];
