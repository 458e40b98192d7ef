/** Faults of links, networks and the heartbeats between nodes. */
import { ADAPTERS, type AdapterKey } from '../hosts/adapters.ts';
import type { HostId, NetworkId } from '../ids.ts';
import type { CatalogueOf } from './fault-info.ts';

export type NetworkFaults = {
  nicFailure: { host: HostId; network: NetworkId; adapter: AdapterKey };
  networkDown: { network: NetworkId };
  partition: { host: HostId };
  split: { hosts: readonly HostId[] };
  trunkLoss: { host: HostId };
  pairLoss: { host: HostId; other: HostId };
  routeLoss: { host: HostId; other: HostId; network: NetworkId };
  heartbeatJitter: { host: HostId; network: NetworkId; percent: number };
  fileSharingOff: { network: NetworkId };
};

export const NETWORK_FAULTS: CatalogueOf<NetworkFaults> = {
  nicFailure: {
    label: 'Network adapter failure',
    inject: 'Fail network adapter',
    heal: 'Replace network adapter',
    cause: '{host} lost an adapter on {network}',
    repair: 'Replace the adapter of {host} on {network}',
    rule: 'R-12',
    fields: {
      host: { is: 'host', label: 'Host' },
      network: { is: 'network', label: 'Network' },
      adapter: { is: 'choice', label: 'Adapter', options: ADAPTERS, defaultValue: 'all' },
    },
  },
  networkDown: {
    label: 'Network down',
    inject: 'Take network down',
    heal: 'Repair the switch',
    cause: '{network} went down',
    repair: 'Repair the switch of {network}',
    rule: 'R-12',
    fields: { network: { is: 'network', label: 'Network' } },
  },
  partition: {
    label: 'Node isolated',
    inject: 'Isolate node',
    heal: 'End isolation',
    cause: '{host} [was|were] cut off from the rest of the cluster',
    causeOnEsx: '{host} [was|were] cut off from the other hosts',
    repair: 'End the isolation of {host}',
    rule: 'F-09',
    fields: { host: { is: 'host', label: 'Node' } },
  },
  split: {
    label: 'Cluster split',
    inject: 'Split the cluster',
    heal: 'End the split',
    cause: '{subject} lost contact with the other nodes',
    causeOnEsx: '{subject} lost contact with the other hosts',
    repair: 'Repair the network split that separates {hosts} from the rest of the cluster',
    rule: 'F-09',
    fields: { hosts: { is: 'host', many: true, label: 'Nodes on one side' } },
  },
  trunkLoss: {
    label: 'Trunk between two switches lost',
    inject: 'Cut the trunk',
    heal: 'Repair the trunk',
    cause: 'the trunk between the switches was cut',
    repair: 'Repair the trunk at {host}',
    rule: 'F-09',
    fields: { host: { is: 'host', label: 'First node behind the trunk' } },
  },
  pairLoss: {
    label: 'Two nodes cannot reach each other',
    inject: 'Disconnect two nodes from each other',
    heal: 'Reconnect the two nodes',
    cause: '{subject} lost contact with each other',
    repair: 'Reconnect {host} and {other}',
    rule: 'R-31',
    fields: { host: { is: 'host', label: 'Node' }, other: { is: 'host', label: 'Other node' } },
  },
  routeLoss: {
    label: 'Route between two nodes lost',
    inject: 'Cut one route between two nodes',
    heal: 'Restore the route',
    cause: '{host} lost one route to another node on {network}',
    repair: 'Restore the route between {host} and {other} on {network}',
    rule: 'R-12',
    fields: {
      host: { is: 'host', label: 'Node' },
      other: { is: 'host', label: 'Other node' },
      network: { is: 'network', label: 'Network' },
    },
  },
  fileSharingOff: {
    label: 'File and printer sharing turned off',
    inject: 'Turn off file and printer sharing',
    heal: 'Turn on file and printer sharing',
    cause: 'the sharing of files and printers was turned off on {network}',
    problem: { severity: 'warning', text: 'has file and printer sharing turned off' },
    repair: 'Turn on file and printer sharing on {network}',
    rule: 'R-716',
    fields: { network: { is: 'network', label: 'Network' } },
  },
  heartbeatJitter: {
    label: 'Intermittent heartbeat loss',
    inject: 'Drop some heartbeats',
    heal: 'Stop dropping heartbeats',
    cause: '{host} lost heartbeats on {network}',
    repair: 'Stop the loss of heartbeats of {host} on {network}',
    rule: 'F-12',
    fields: {
      host: { is: 'host', label: 'Host' },
      network: { is: 'network', label: 'Network' },
      percent: { is: 'percent', label: 'Lost heartbeats', min: 1, max: 95, defaultValue: 40 },
    },
  },
};

/**
 * Splits the nodes of a cluster, which are connected to two switches in their order. `first` is the first node behind
 * the trunk between the switches.
 */
export const trunkSides = <T>(nodes: readonly T[], first: T): [before: T[], behind: T[]] => {
  const at = nodes.indexOf(first);
  return [nodes.slice(0, at), nodes.slice(at)];
};
