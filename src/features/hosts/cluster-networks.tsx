import type { ClusterId } from '../../domain/ids.ts';
import type { Host, Network } from '../../domain/records/hardware.ts';
import { useAll, useEntity } from '../../store/hooks.tsx';
import { formatDuration } from '../../format/format.ts';
import { PlainTable, type TableColumn } from '../../ui/plain-table.tsx';
import { beatText, crossesSubnets } from './heartbeat-text.ts';
import { NETWORK_ROLES, PURPOSES } from './words.ts';

/** How many of the ports of all nodes in a network have a link. */
const linksText = (network: Network, hosts: readonly Host[]): string => {
  const ports = hosts.flatMap(({ nics, power }) =>
    nics.filter((nic) => nic.network === network.id).map(({ link }) => power.kind === 'on' && link === 'up'),
  );
  return `${ports.filter(Boolean).length} of ${ports.length}`;
};

const columnsFor = (hosts: readonly Host[]): TableColumn<Network>[] => [
  { title: 'Network', cell: ({ name }) => name },
  { title: 'Role', cell: ({ role }) => NETWORK_ROLES[role] },
  { title: 'Heartbeats', word: 'heartbeat', cell: ({ role }) => (role === 0 ? 'No' : 'Yes') },
  { title: 'Used for', cell: ({ purpose }) => PURPOSES[purpose] },
  { title: 'Subnet', cell: ({ subnet }) => subnet },
  { title: 'Links up', numeric: true, cell: (network) => linksText(network, hosts) },
];

export function ClusterNetworks({ id }: { id: ClusterId }) {
  const cluster = useEntity('clusters', id);
  const networks = useAll('networks').filter((network) => cluster?.networks.includes(network.id));
  const hosts = useAll('hosts').filter((host) => host.cluster === id);
  if (!cluster) return null;
  const { delayMs, threshold } = cluster.heartbeat;
  return (
    <div className="hosts-stack">
      <PlainTable
        title={`Networks of ${cluster.name}`}
        rows={networks}
        columns={columnsFor(hosts)}
        rowId={(network) => network.id}
        emptyText="This cluster has no networks."
      />
      <p className="ui-muted">
        Nodes send a heartbeat every {formatDuration(delayMs)} over every network that the cluster uses. A
        node counts as lost when {threshold} heartbeats in a row are missed on all of these networks.
        {crossesSubnets(networks, hosts) && ` Between subnets: ${beatText(cluster.crossSubnet)}.`}
      </p>
    </div>
  );
}
