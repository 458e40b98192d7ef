/** Events about dynamic quorum, the cloud witness, forced quorum and sites in Windows Server 2012 R2 and later. */
import type { SimEventInfo } from '../events.ts';

export const voteEvents = {
  // R-1321
  votesChanged: {
    area: 'quorum',
    level: 'info',
    text: '{cluster} recalculated its votes: {need} of {total} needed, held by {holders}',
  },
  // R-1326
  formWithoutNewest: {
    area: 'quorum',
    level: 'error',
    text: '{cluster} could not start on {node}: the running nodes do not have the latest cluster configuration',
    event: { id: 5398, log: 'System' },
  },
  // R-1329
  yieldsToForced: {
    area: 'node',
    level: 'error',
    text: '{node} found nodes that were started with forced quorum: its cluster service is stopping, and will rejoin them',
    event: { id: 5396, log: 'System' },
  },
  // R-1330
  siteTakesOver: {
    area: 'disk',
    level: 'warning',
    text: '{cluster} is failing its disks over to {site} automatically: the copies on {array} are in sync',
  },
  // R-1331
  siteCopyStale: {
    area: 'disk',
    level: 'error',
    text: '{cluster} did not fail its disks over to {site}: the copies on {array} are not in sync, or do not respond',
  },
  cloudKeyChanged: {
    area: 'quorum',
    level: 'error',
    text: 'the key of the storage account was changed in Azure, and {cluster} still has the old key',
  },
  cloudKeyUpdated: {
    area: 'quorum',
    level: 'info',
    text: '{cluster} has the current key of the storage account again',
  },
  // R-1327
  cloudWitnessLost: {
    area: 'quorum',
    level: 'warning',
    text: '{node} could not use the cloud witness, which lost its vote',
  },
  // R-1327
  cloudArbitrationLost: {
    area: 'quorum',
    level: 'critical',
    text: 'arbitration for the cloud witness failed: {reason}',
  },
} as const satisfies Record<string, SimEventInfo>;
