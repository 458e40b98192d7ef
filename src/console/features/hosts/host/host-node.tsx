import { useCallback } from 'react';
import { nodeStateSince } from '../../../../simulation/domain/records/failover-cluster.ts';
import type { Group } from '../../../../simulation/domain/records/groups.ts';
import { useClockText } from '../../../store/clock.ts';
import type { HostRow } from '../../../store/selectors/hosts/host-rows.ts';
import { useEntity } from '../../../store/hooks.tsx';
import { useRecordsWhere } from '../../../store/memo/records-where.ts';
import { PropertyList } from '../../../ui/controls/property-list.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { NODE_STATES } from '../host-columns.tsx';
import { nodeVoteProperties } from '../cluster/vote-properties.ts';

/** Details of a host as a node of its cluster. */
export function HostNode({ row }: { row: HostRow }) {
  const host = useEntity('hosts', row.id);
  const node = useEntity('nodes', host?.node);
  const cluster = useEntity('clusters', node?.cluster);
  const id = node?.id;
  const isOwned = useCallback(({ owner }: Group) => owner === id, [id]);
  const groups = useRecordsWhere('groups', isOwned);
  const clock = useClockText();
  if (!node || row.node === null)
    return (
      <PropertyList
        title="Cluster node"
        properties={[{ name: 'Cluster', value: 'None: no other host takes over its virtual machines' }]}
      />
    );
  const since = nodeStateSince(node, row.node);
  return (
    <PropertyList
      title="Cluster node"
      properties={[
        { name: 'Cluster', word: 'failoverCluster', value: row.clusterName },
        {
          name: 'Node state',
          word: 'node',
          value: (
            <StatusBadge
              status={NODE_STATES[row.node]}
              text={since === null ? row.node : `${row.node} since ${clock(since)}`}
            />
          ),
        },
        {
          name: 'Paused',
          word: 'pauseNode',
          value: node.paused
            ? 'Yes: the node keeps its groups and its vote, but no other groups can move to it'
            : 'No',
        },
        ...nodeVoteProperties(cluster, node.id),
        { name: 'Node number', value: node.number },
        { name: 'Owned groups', word: 'group', value: groups.length === 0 ? 'None' : groups.length },
      ]}
    />
  );
}
