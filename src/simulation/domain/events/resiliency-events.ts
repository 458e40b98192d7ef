/**
 * Events about isolated and quarantined nodes, virtual machines that wait for storage, and changes of coordinator
 * nodes.
 */
import type { SimEventInfo } from '../events.ts';

export const resiliencyEvents = {
  // R-1350
  nodeIsolated: {
    area: 'node',
    level: 'warning',
    text: '{node} was isolated: the cluster waits for the node to come back',
    event: { id: 1673, log: 'System' },
  },
  // R-1350
  machinesUnmonitored: {
    area: 'node',
    level: 'warning',
    text: 'the virtual machines on {node} are unmonitored',
    event: { id: 1681, log: 'System' },
  },
  // R-1350
  groupUnmonitored: {
    area: 'group',
    level: 'warning',
    text: '{group} is Unmonitored and stays on {node} for up to {seconds} s',
  },
  // R-1352
  isolationEnded: {
    area: 'group',
    level: 'error',
    text: 'the resiliency period of {group} ended, and {node} has not come back',
  },
  // R-1353
  groupMonitored: {
    area: 'group',
    level: 'info',
    text: '{group} is monitored again: {node} came back within the resiliency period',
    event: { id: 1682, log: 'System' },
  },
  // R-1352
  groupMonitoredElsewhere: {
    area: 'group',
    level: 'info',
    text: '{group} failed over from the isolated node {node}, and is monitored again',
    event: { id: 1682, log: 'System' },
  },
  // R-1352
  nodeLeftIsolation: {
    area: 'node',
    level: 'info',
    text: '{node} is no longer isolated: {why}',
    event: { id: 1680, log: 'System' },
  },
  // R-1356
  nodeQuarantined: {
    area: 'node',
    level: 'critical',
    text: '{node} was quarantined until {time}: the node was lost {times|time|times} within an hour',
    event: { id: 1672, log: 'System' },
  },
  // R-1356
  quarantineAnnounced: {
    area: 'node',
    level: 'warning',
    text: '{node} will try to join the cluster again at {time}',
    event: { id: 1676, log: 'System' },
  },
  // R-1356
  joinQuarantined: {
    area: 'node',
    level: 'warning',
    text: '{node} is quarantined and may not join {cluster}, so its cluster service stopped',
    event: { id: 1675, log: 'System' },
  },
  // R-1357
  quarantineDrains: {
    area: 'node',
    level: 'warning',
    text: '{node} is quarantined, and has joined only to hand over its virtual machines',
  },
  // R-1358
  quarantineEnded: {
    area: 'node',
    level: 'info',
    text: 'the quarantine of {node} ended: {why}',
  },
  // R-1360
  vmPausedWithoutStorage: {
    area: 'vm',
    level: 'critical',
    text: '{vm} was paused: {host} cannot reach {lun} (the time limit for this pause is {minutes} min)',
  },
  // R-1361
  vmStorageTimedOut: {
    area: 'vm',
    level: 'error',
    text: 'the storage of {vm} did not come back in time',
  },
  // R-1368
  coordinatorLostPaths: {
    area: 'disk',
    level: 'error',
    text: '{host}, the coordinator node of {lun}, has no path to the disk and hands the volume over',
    event: { id: 5120, log: 'System' },
  },
  // R-1362
  volumeReachable: {
    area: 'disk',
    level: 'info',
    text: '{host} can reach the disk of the failed volume {lun} again',
  },
  // R-1366
  volumeBalanced: {
    area: 'disk',
    level: 'info',
    text: '{host} coordinates fewer volumes than other nodes, and takes over {lun}',
  },
  // R-1367
  volumeBlocksRedirected: {
    area: 'disk',
    level: 'error',
    text: '{host} has no direct access to {lun}: its I/O is redirected at block level through {coordinator}',
    event: { id: 5121, log: 'System' },
  },
} as const satisfies Record<string, SimEventInfo>;
