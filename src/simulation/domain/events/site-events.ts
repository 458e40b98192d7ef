/** Events about sites, their links, and failovers from one site to another. */
import type { SimEventInfo } from '../events.ts';

export const siteEvents = {
  // R-1150
  siteAdded: {
    area: 'node',
    level: 'info',
    text: '{site} was added, with a domain controller and a link to {firstSite} of {mbits} Mbit/s over {km} km',
  },
  // R-1141
  siteLost: { area: 'power', level: 'critical', text: '{site} lost its power and its network links' },
  // R-1141
  siteReturned: { area: 'power', level: 'info', text: '{site} has power and network links again' },
  // R-1142
  siteLinkLost: { area: 'network', level: 'error', text: 'the link {siteLink} was cut' },
  // R-1142
  siteLinkReturned: {
    area: 'network',
    level: 'info',
    text: 'the link {siteLink} works again',
  },
  // R-1146
  siteFailedOver: {
    area: 'group',
    level: 'info',
    text: '{site} was failed over to {to}: {outcome}',
  },
  // R-1145
  siteFailoverFailed: {
    area: 'group',
    level: 'error',
    text: 'the failover of {site} to {to} stopped: {reason}',
  },
  // R-1147
  vmLeftOff: {
    area: 'vm',
    level: 'warning',
    text: '{vm} was left off: no node in {site} can start it',
  },
  // R-1148
  addressesUpdated: {
    area: 'network',
    level: 'info',
    text: 'clients found the new addresses of {count|virtual machine|virtual machines} in {site} after their cached names expired',
  },
  // R-1149
  twoTruthsBegan: {
    area: 'disk',
    level: 'critical',
    text: '{site} started the virtual machines from its own copy while they are also running in {other}',
  },
  // R-1149
  twoTruthsEnded: {
    area: 'disk',
    level: 'error',
    text: 'the second set of virtual machines stopped, and {time} of work in {site} was lost',
  },
} as const satisfies Record<string, SimEventInfo>;
