/** Refused: actions that set up hosts, host groups and clusters. */
import { fault, refused, type RefusedOrder } from './row.ts';

const role = (network: string, to: number) => ({ do: 'changeNetworkRole', network, role: to });
const heartbeat = (more: object) => ({ do: 'configureHeartbeat', cluster: 'CLUSTER1', ...more });

const NETWORKS: RefusedOrder[] = [
  refused('the present settings', heartbeat({ delay: '1s', threshold: 5 }), 'same-heartbeat cluster'),
  refused('a threshold of 11', heartbeat({ threshold: 11 }), 'amount-out-of-range threshold', {
    pastReader: true,
  }),
  refused('a node that is being missed', heartbeat({ threshold: 10 }), 'quorum-undecided cluster', {
    before: [fault('nodePowerLoss', { host: 'NODE3' }, '58s')],
  }),
  refused('the present role', role('Private', 1), 'same-network-role role'),
  refused('a network for guests', role('Unused', 3), 'network-for-guests network', {
    changes: [['networks[2].purpose', 'guest']],
  }),
  refused('the network of the cluster IP address', role('Public', 1), 'network-has-address role'),
  refused('a node whose other adapter has failed', role('Private', 0), 'last-cluster-network role', {
    before: [fault('nicFailure', { host: 'NODE2', network: 'Public' })],
  }),
];

export const REFUSED_OF_INFRASTRUCTURE: RefusedOrder[] = NETWORKS;
