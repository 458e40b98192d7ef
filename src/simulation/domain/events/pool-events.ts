/** Events about Storage Spaces Direct. */
import type { SimEventInfo } from '../events.ts';

export const poolEvents = {
  // R-1508
  poolServerAway: {
    area: 'disk',
    level: 'warning',
    text: '{array} lost communication with the drives of {host}',
    event: { id: 205, log: 'StorageSpaces-Driver/Operational' },
  },
  // R-1509
  poolServerBack: {
    area: 'disk',
    level: 'info',
    text: '{array} reached the drives of {host} again',
  },
  // R-1505
  poolDriveFailed: {
    area: 'disk',
    level: 'error',
    text: 'drive {drive} of {host} failed',
    event: { id: 203, log: 'StorageSpaces-Driver/Operational' },
  },
  // R-1507
  poolCacheFailed: {
    area: 'disk',
    level: 'error',
    text: 'cache drive {drive} of {host} failed',
    event: { id: 203, log: 'StorageSpaces-Driver/Operational' },
  },
  // R-1505
  poolDrivePulled: {
    area: 'disk',
    level: 'warning',
    text: '{array} lost communication with drive {drive} of {host}',
    event: { id: 205, log: 'StorageSpaces-Driver/Operational' },
  },
  // R-1505
  poolDriveRetired: {
    area: 'disk',
    level: 'warning',
    text: '{array} retired {what} {drive} of {host}',
  },
  // R-1505
  poolDriveBack: {
    area: 'disk',
    level: 'info',
    text: '{what} {drive} of {host} was {how}',
  },
  // R-1513
  poolGrew: {
    area: 'disk',
    level: 'info',
    text: '{host} added {drives|drive|drives} to {array}',
  },
  // R-1514
  poolOverThreshold: {
    area: 'disk',
    level: 'warning',
    text: 'more than {percent} % of {array} is allocated',
    event: { id: 103, log: 'StorageSpaces-Driver/Operational' },
  },
  // R-1514
  poolFull: {
    area: 'disk',
    level: 'error',
    text: '{array} ran out of space',
    event: { id: 310, log: 'StorageSpaces-Driver/Operational' },
  },
  // R-1504
  poolQuorumLost: {
    area: 'disk',
    level: 'critical',
    text: '{array} lost its quorum: too few of its servers are left',
  },
  // R-1504
  poolQuorumBack: {
    area: 'disk',
    level: 'info',
    text: '{array} regained its quorum',
  },
  // R-1503
  poolVolumeDegraded: {
    area: 'disk',
    level: 'warning',
    text: '{lun} is online, but degraded',
    event: { id: 304, log: 'StorageSpaces-Driver/Operational' },
  },
  // R-1503
  poolVolumeHealthy: {
    area: 'disk',
    level: 'info',
    text: '{lun} is healthy again',
    event: { id: 305, log: 'StorageSpaces-Driver/Operational' },
  },
  // R-1503
  poolVolumeDetached: {
    area: 'disk',
    level: 'error',
    text: '{lun} was detached: too few current copies can be reached',
    event: { id: 312, log: 'StorageSpaces-Driver/Operational' },
  },
  // R-1503
  poolVolumeLost: {
    area: 'disk',
    level: 'critical',
    text: '{lun} lost its data: too many copies were destroyed',
  },
  // R-1510
  poolRepairStarted: {
    area: 'disk',
    level: 'info',
    text: '{array} started to repair {amount} for {host}',
  },
  // R-1506
  poolRepairSuspended: {
    area: 'disk',
    level: 'warning',
    text: '{array} has no space to repair {amount} for {host}',
  },
  // R-1503
  poolRepairsFromStale: {
    area: 'disk',
    level: 'error',
    text: '{lun} is being repaired from stale copies: recent writes may be lost',
    event: { id: 311, log: 'StorageSpaces-Driver/Operational' },
  },
  // R-1511
  storageMaintenanceStarted: {
    area: 'disk',
    level: 'info',
    text: 'the drives of {host} entered storage maintenance mode',
  },
  // R-1511
  storageMaintenanceStopped: {
    area: 'disk',
    level: 'info',
    text: 'the drives of {host} left storage maintenance mode',
  },
} as const satisfies Record<string, SimEventInfo>;
