/** Events about how clusters of 2012 R2 and later move and start their roles. */
import type { SimEventInfo } from '../events.ts';

export const roleEvents = {
  rolesConfigured: {
    area: 'node',
    level: 'info',
    text: 'the settings of {cluster} were changed ({what})',
  },
  // R-1380
  liveMigrationQueued: {
    area: 'vm',
    level: 'info',
    text: 'live migration of {vm} is queued: {host} takes part in {most|live migration|live migrations} at a time',
  },
  // R-1382
  storageMigrationQueued: {
    area: 'vm',
    level: 'info',
    text: 'storage migration of {vm} is queued: {host} runs {most|storage migration|storage migrations} at a time',
  },
  // R-1383
  nodeFailsBack: {
    area: 'node',
    level: 'info',
    text: '{count|role is|roles are} failing back to {host}',
  },
  // R-1384
  nodeDrainsFirst: {
    area: 'node',
    level: 'info',
    text: '{host} is draining {count|role|roles} before it shuts down',
  },
  // R-1385
  protectedNetworkLost: {
    area: 'vm',
    level: 'warning',
    text: 'the cluster found the protected network of {vm} disconnected on {host}',
  },
  // R-1386
  startWaitsForPriority: { area: 'group', level: 'info', text: '{vm} is waiting {what}' },
  // R-1387
  groupPreempted: {
    area: 'group',
    level: 'warning',
    text: '{group} was preempted on {node} to free memory for {by}, which has a higher priority',
    event: { id: 1251, log: 'System' },
  },
  // R-1387
  groupUnparked: {
    area: 'group',
    level: 'info',
    text: '{group} can run again, on {node}',
  },
  // R-1388
  startWaitsForOwner: { area: 'group', level: 'info', text: '{vm} is waiting {what}' },
  // R-1388
  groupGoesToPreferred: {
    area: 'group',
    level: 'info',
    text: '{group} is moving to its preferred owner {node} before it starts',
  },
  // R-1389
  startWaitsForSet: { area: 'group', level: 'info', text: '{vm} is waiting {what}' },
  // R-1389
  vmStartedForSet: {
    area: 'group',
    level: 'info',
    text: 'the cluster is starting {vm}, whose set {set} is needed by {by}',
  },
  // R-1390
  nodeBalanced: {
    area: 'node',
    level: 'info',
    text: 'load balancing is moving {count|virtual machine|virtual machines} off {host}, whose load of {percent} % is above {limit} %',
  },
  // R-1391
  groupKeptOffline: {
    area: 'group',
    level: 'warning',
    text: '{group} is Offline ({conflict}): {by} rules out {node}, and no other node can have it',
  },
  // R-1391
  groupAvoidsConflict: {
    area: 'group',
    level: 'info',
    text: '{group} is moving on to {node}, to keep its rule with {by}',
  },
  // R-1392
  vmFollowsPartner: {
    area: 'vm',
    level: 'info',
    text: '{vm} is following {by} to {host}, as the affinity rule {rule} says',
  },
  // R-1394
  updateRetried: {
    area: 'node',
    level: 'warning',
    text: 'the Updating Run on {host} was marked as failed ({reason}); retry {retry} of {most} began',
  },
  // R-1410
  roleNotDrained: {
    area: 'group',
    level: 'error',
    text: 'the drain of {host} could not move {group}',
    event: { id: 1137, log: 'System' },
  },
  // R-1394
  nodeSkipped: {
    area: 'job',
    level: 'error',
    text: 'the Updating Run counts {host} as failed: {reason}',
  },
  // R-1394
  nodeNotUpdated: {
    area: 'node',
    level: 'error',
    text: 'the Updating Run gave up on {host} after {most} retries',
  },
} as const satisfies Record<string, SimEventInfo>;
