/** Events about heartbeats, regroups, networks, and nodes that join or leave. */
import type { SimEventInfo } from '../events.ts';

export const membershipEvents = {
  // membership
  //
  heartbeatLost: {
    area: 'heartbeat',
    level: 'warning',
    text: '{node} missed a heartbeat',
  },
  //
  peerDown: {
    area: 'heartbeat',
    level: 'error',
    text: '{node} missed {missed|heartbeat|heartbeats} in a row: the connection to it is down',
  },
  //
  pairSilent: {
    area: 'heartbeat',
    level: 'warning',
    text: '{others} did not receive a heartbeat from {node}',
  },
  //
  pairDown: {
    area: 'heartbeat',
    level: 'error',
    text: '{others} missed {missed|heartbeat|heartbeats} in a row from {node}: the connection is down',
  },
  //
  heartbeatReturned: {
    area: 'heartbeat',
    level: 'info',
    text: '{others} received a heartbeat from {node} again: the count of missed heartbeats was reset',
  },
  //
  interfaceFailed: {
    area: 'network',
    level: 'error',
    text: 'the interface of {node} on cluster network {network} failed',
    event: { id: 1127, log: 'System' },
  },
  //
  interfaceUnreachable: {
    area: 'network',
    level: 'warning',
    text: 'no other node can reach the interface of {node} on cluster network {network}, although its link is up',
    event: { id: 1126, log: 'System' },
  },
  //
  networkPartitioned: {
    area: 'network',
    level: 'error',
    text: 'cluster network {network} is partitioned: some nodes cannot communicate with each other over it',
    event: { id: 1129, log: 'System' },
  },
  //
  networkUnavailable: {
    area: 'network',
    level: 'error',
    text: 'cluster network {network} is down: no node has a link to it',
    event: { id: 1130, log: 'System' },
  },
  //
  interfaceUp: {
    area: 'network',
    level: 'info',
    text: 'the interface of {node} on cluster network {network} is up again',
    event: { id: 1125, log: 'System' },
  },
  //
  networkUp: {
    area: 'network',
    level: 'info',
    text: 'cluster network {network} is up again',
    event: { id: 1128, log: 'System' },
  },
  //
  connectivityLost: {
    area: 'node',
    level: 'critical',
    text: '{node} lost all cluster network connectivity, and its cluster service is stopping',
    event: { id: 1554, log: 'System' },
  },
  //
  onlyDisabledLeft: {
    area: 'node',
    level: 'error',
    text: '{node} can reach other nodes only over networks that are disabled for cluster use: {networks}',
    event: { id: 1569, log: 'System' },
  },
  //
  noConnectivity: {
    area: 'node',
    level: 'critical',
    text: '{node} has no cluster network connectivity and cannot join or form the cluster',
    event: { id: 1553, log: 'System' },
  },
  //
  partitioned: {
    area: 'node',
    level: 'critical',
    text: '{cluster} is partitioned: {sets}; each side counts its own votes',
  },
  //
  nodePruned: {
    area: 'node',
    level: 'critical',
    text: '{node} lost contact with at least one other node and was excluded: its cluster service is stopping',
    event: { id: 1006, log: 'System' },
  },
  //
  nodeRemovedThere: {
    area: 'node',
    level: 'critical',
    text: '{node} was removed from the active failover cluster membership of {members}',
    event: { id: 1135, log: 'System' },
  },
  //
  regroupStarted: {
    area: 'node',
    level: 'warning',
    text: 'regroup: {cluster} is determining its new membership',
  },
  //
  nodeRemoved: {
    area: 'node',
    level: 'critical',
    text: '{node} was removed from the active failover cluster membership',
    event: { id: 1135, log: 'System' },
  },
  //
  serviceStopped: {
    area: 'node',
    level: 'error',
    text: 'the cluster service on {node} terminated',
    event: { id: 7031, log: 'System' },
  },
  //
  serviceDisowned: {
    area: 'node',
    level: 'warning',
    text: 'the cluster service on {host} stopped: the host no longer belongs to a cluster',
  },
  //
  serviceKilled: {
    area: 'node',
    level: 'error',
    text: 'the cluster service on {node} terminated unexpectedly and will restart in {seconds} s',
    event: { id: 7031, log: 'System' },
  },
  // F-05
  serviceHung: {
    area: 'node',
    level: 'warning',
    text: 'the cluster service on {node} stopped responding, but still sends heartbeats',
  },
  //
  serviceStarted: {
    area: 'node',
    level: 'info',
    text: 'the cluster service on {node} started and is looking for other nodes',
    event: { id: 7036, log: 'System' },
  },
  //
  nodeLeaving: {
    area: 'node',
    level: 'info',
    text: 'the cluster service on {host} is stopping: services and applications are moved or taken offline first',
  },
  //
  serviceLeft: {
    area: 'node',
    level: 'info',
    text: 'the cluster service on {host} stopped and notified the other nodes',
    event: { id: 1063, log: 'System' },
  },
  //
  nodeJoined: {
    area: 'node',
    level: 'info',
    text: '{node} joined the cluster',
    event: { id: 1062, log: 'System' },
  },
  //
  joinUnheard: {
    area: 'node',
    level: 'critical',
    text: '{node} could not join {cluster} and is waiting: the node receives no heartbeats from {others}',
    event: { id: 1572, log: 'System' },
  },
  //
  joinBroken: {
    area: 'node',
    level: 'critical',
    text: '{node} failed to join {cluster} and is trying again: {others} stopped responding',
    event: { id: 1070, log: 'System' },
  },
  //
  joinUnfit: {
    area: 'node',
    level: 'critical',
    text: '{node} could not join {cluster}: the node runs {os}, and the other nodes do not',
    event: { id: 1547, log: 'System' },
  },
  //
  joinWithoutDisk: {
    area: 'node',
    level: 'critical',
    text: '{node} could not join {cluster}: the node cannot reach the witness disk',
  },
  // F-44
  formUnfit: {
    area: 'node',
    level: 'critical',
    text: '{node} could not form {cluster}: the node runs {os}, and the other nodes do not',
    event: { id: 1546, log: 'System' },
  },
  //
  nodeAdded: {
    area: 'node',
    level: 'info',
    text: '{host} was added to {cluster}: quorum now needs {need} of {total|vote|votes}',
    event: { id: 1007, log: 'System' },
  },
  //
  disksUnseen: {
    area: 'disk',
    level: 'warning',
    text: '{host} cannot access some disks of {cluster}: {disks}',
  },
  //
  nodeNotAdded: {
    area: 'node',
    level: 'error',
    text: '{host} was not added to {cluster}: {reason}',
  },
  //
  nodeEvicted: {
    area: 'node',
    level: 'warning',
    text: '{host} was evicted from {cluster}: quorum now needs {need} of {total|vote|votes}',
    event: { id: 1011, log: 'System' },
  },
  //
  nodeCleared: {
    area: 'node',
    level: 'info',
    text: 'the cluster configuration of {host} was cleared, so it can join a cluster',
  },
  //
  nodeNotEvicted: {
    area: 'node',
    level: 'error',
    text: 'the cluster service on {host} stopped, but the node was not evicted: no other node of {cluster} is running',
  },
  nodePaused: {
    area: 'node',
    level: 'info',
    text: '{node} was paused: the node keeps its vote and its services and applications, but does not accept new ones',
  },
  nodeResumed: { area: 'node', level: 'info', text: '{node} was resumed' },
} as const satisfies Record<string, SimEventInfo>;
