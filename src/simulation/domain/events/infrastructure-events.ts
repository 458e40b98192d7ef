/** Events about the setup of hosts, host groups and clusters. */
import type { SimEventInfo } from '../events.ts';

export const infrastructureEvents = {
  //
  heartbeatConfigured: {
    area: 'heartbeat',
    level: 'info',
    text: 'the heartbeat settings of {cluster} were changed: {changes}',
  },
  //
  networkRoleChanged: {
    area: 'network',
    level: 'info',
    text: 'the role of {network} was changed to "{role}"',
  },
  //
  hostAdded: { area: 'node', level: 'info', text: '{host} was added: {hardware}' },
  //
  adapterAdded: {
    area: 'network',
    level: 'info',
    text: 'a network adapter was added to {host}, which now has {ports|port|ports} on {network}',
  },
  // R-1950
  clusteringInstalled: {
    area: 'node',
    level: 'info',
    text: 'the feature Failover Clustering was installed on {host}',
  },
  multipathInstalled: {
    area: 'disk',
    level: 'info',
    text: 'the feature Multipath I/O was installed on {host}',
  },
  // R-1951
  virtualSwitchCreated: { area: 'network', level: 'info', text: 'a virtual switch was created on {host}' },
  // R-1952
  iscsiServiceStarted: { area: 'disk', level: 'info', text: 'the iSCSI service started on {host}' },
  iscsiConnected: {
    area: 'disk',
    level: 'info',
    text: '{host} connected to storage, and now has {sessions|iSCSI session|iSCSI sessions}',
  },
  // R-1953
  iscsiDisksClaimed: {
    area: 'disk',
    level: 'info',
    text: '{host} enabled MPIO for its iSCSI disks',
  },
  // R-1954
  iscsiSessionsEnded: {
    area: 'disk',
    level: 'warning',
    text: '{host} lost {sessions|iSCSI session that was|iSCSI sessions that were} not persistent',
  },
  // R-1955
  diskPrepared: { area: 'disk', level: 'info', text: '{lun} was {step}' },
  diskFormatted: { area: 'disk', level: 'info', text: '{lun} was formatted with NTFS' },
  //
  hostRemoved: { area: 'node', level: 'info', text: '{host} was removed from the datacenter' },
  //
  clusterCreated: {
    area: 'quorum',
    level: 'info',
    text: '{cluster} was created on {hosts} with {model}: {need} of {total|vote|votes} needed',
    event: { id: 1061, log: 'System' },
  },
  //
  clusterNotCreated: {
    area: 'quorum',
    level: 'error',
    text: 'the cluster {name} was not created: {reason}',
  },
  //
  hostGroupCreated: {
    area: 'node',
    level: 'info',
    text: 'the host group {name} was created in {parent}',
  },
  //
  hostGroupRenamed: {
    area: 'node',
    level: 'info',
    text: 'the host group {before} was renamed to {name}',
  },
  //
  hostGroupDeleted: { area: 'node', level: 'info', text: 'the host group {name} was deleted' },
  //
  hostGroupEntered: {
    area: 'node',
    level: 'info',
    text: '{name} was moved to the host group {to}',
  },
} as const satisfies Record<string, SimEventInfo>;
