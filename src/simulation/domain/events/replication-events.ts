/** Events about replication between the arrays of two sites. Arrays write to no Windows log. */
import type { SimEventInfo } from '../events.ts';

export const replicationEvents = {
  // R-1104
  replicationInterrupted: {
    area: 'disk',
    level: 'warning',
    text: 'replication from {array} to {target} was interrupted: {why}',
  },
  // R-1104
  replicationResumed: {
    area: 'disk',
    level: 'info',
    text: 'replication from {array} to {target} resumed with a backlog of {megabytes} MB',
  },
  // R-1106
  replicationConfigured: {
    area: 'disk',
    level: 'info',
    text: 'replication from {array} to {target} is now {how}, over a link of {mbits} Mbit/s',
  },
  // R-1105
  copyMadeWritable: {
    area: 'disk',
    level: 'warning',
    text: '{array} made its copy of {luns|LUN|LUNs} of {source} writable: {lost} was lost',
  },
  // R-1105
  replicationReversed: {
    area: 'disk',
    level: 'info',
    text: '{array} started to resynchronize {target}: {megabytes} MB, which takes about {time}',
  },
  // R-1105
  replicationResynchronized: {
    area: 'disk',
    level: 'info',
    text: '{target} has a usable copy of {array}',
  },
} as const satisfies Record<string, SimEventInfo>;
