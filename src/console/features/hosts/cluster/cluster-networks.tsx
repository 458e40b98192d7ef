/** The networks of a cluster with their roles, and its heartbeat settings. */
import type { CommandName } from '../../../api-hooks/run-action.tsx';
import { NETWORK_ROLES } from '../../../../simulation/domain/clusters/cluster-networks.ts';
import type { ClusterId } from '../../../../simulation/domain/ids.ts';
import type { Cluster, NetworkProblem } from '../../../../simulation/domain/records/failover-cluster.ts';
import type { Host, Network } from '../../../../simulation/domain/records/hardware.ts';
import { useAll, useEntity, useNameOf } from '../../../store/hooks.tsx';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { LinkButton } from '../../../ui/controls/link-button.tsx';
import { PlainTable, type TableColumn } from '../../../ui/controls/plain-table.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { beatText, crossesSubnets } from './heartbeat-text.ts';
import { PURPOSES } from '../labels.ts';
import './cluster-tabs.css';

/** Counts the node ports on a network that have a link: "3 of 4". */
const linksText = (network: Network, hosts: readonly Host[]): string => {
  const ports = hosts.flatMap(({ nics, power }) =>
    nics.filter((nic) => nic.network === network.id).map(({ link }) => power.kind === 'on' && link === 'up'),
  );
  return `${ports.filter(Boolean).length} of ${ports.length}`;
};

/** The state of a network as the cluster has logged it, and the interfaces that have a problem. */
function NetworkStatus({ network, cluster }: { network: Network; cluster: Cluster }) {
  const nameOf = useNameOf();
  const troubles = cluster.networkTroubles.filter((it) => it.reported && it.network === network.id);
  const has = (state: NetworkProblem['state']) => troubles.some((it) => it.state === state);
  if (network.down || has('down')) return <StatusBadge status="error" text="Down" />;
  const interfaces = troubles.flatMap(({ node, state }) => (node === null ? [] : `${nameOf(node)} ${state}`));
  return (
    <>
      <StatusBadge
        status={troubles.length > 0 ? 'warning' : 'ok'}
        text={has('partitioned') ? 'Partitioned' : 'Up'}
      />
      {interfaces.length > 0 && <span className="hosts-below">{interfaces.join(', ')}</span>}
    </>
  );
}

type ClusterNetworksProps = { id: ClusterId; onCommand: (name: CommandName, on: string) => void };

export function ClusterNetworks({ id, onCommand }: ClusterNetworksProps) {
  const cluster = useEntity('clusters', id);
  const networks = useAll('networks').filter((network) => cluster?.networks.includes(network.id));
  const hosts = useAll('hosts').filter((host) => host.cluster === id);
  const isWritable = useReadOnly() === undefined;
  if (!cluster) return null;
  const { delayMs, threshold } = cluster.heartbeat;
  const columns: TableColumn<Network>[] = [
    { title: 'Network', cell: ({ name }) => name },
    { title: 'Status', cell: (network) => <NetworkStatus network={network} cluster={cluster} /> },
    {
      title: 'Role',
      cell: ({ id: network, name, role, purpose }) => (
        <>
          {NETWORK_ROLES[role]}{' '}
          {isWritable && (purpose !== 'guest' || role !== 0) && (
            <LinkButton onClick={() => onCommand('changeNetworkRole', network)}>
              Change<span className="ui-visually-hidden"> the role of {name}</span>…
            </LinkButton>
          )}
        </>
      ),
    },
    { title: 'Heartbeats', word: 'heartbeat', cell: ({ role }) => (role === 0 ? 'No' : 'Yes') },
    { title: 'Used for', cell: ({ purpose }) => PURPOSES[purpose] },
    { title: 'Subnet', cell: ({ subnet }) => subnet },
    { title: 'Links up', numeric: true, cell: (network) => linksText(network, hosts) },
  ];
  return (
    <div className="hosts-stack">
      <PlainTable
        title={`Networks of ${cluster.name}`}
        rows={networks}
        columns={columns}
        rowId={(network) => network.id}
        emptyText="This cluster has no networks."
      />
      <p className="ui-muted">
        Nodes send a heartbeat every {formatDuration(delayMs)} over every network that the cluster uses. A
        node counts as lost when {threshold} heartbeats in a row are missed on all of these networks.
        {crossesSubnets(networks, hosts) && ` Between subnets: ${beatText(cluster.crossSubnet)}.`}
      </p>
      {isWritable && (
        <p>
          <Button icon="heart" onClick={() => onCommand('configureHeartbeat', id)}>
            Change heartbeat settings…
          </Button>
        </p>
      )}
    </div>
  );
}
