/** Events about rolling updates and upgrades of a cluster. */
import type { SimEventInfo } from '../events.ts';

export const updateEvents = {
  //
  updatesApproved: {
    area: 'node',
    level: 'info',
    text: '{count|update was|updates were} approved for the nodes of {cluster}',
  },
  //
  updatesInstalling: {
    area: 'node',
    level: 'info',
    text: '{host} began to install {count|update|updates}',
  },
  //
  updatesInstalled: { area: 'node', level: 'info', text: '{host} has all approved updates' },
  //
  clusterUpdated: {
    area: 'node',
    level: 'info',
    text: 'all nodes of {cluster} were updated',
  },
  //
  updateStopped: {
    area: 'node',
    level: 'error',
    text: 'the update of {cluster} stopped: {reason}',
  },
  //
  nodeLeftPaused: {
    area: 'node',
    level: 'warning',
    text: '{host} did not finish its update, and stays paused until an administrator resumes it',
  },
  //
  updateFinishesRestart: {
    area: 'node',
    level: 'info',
    text: '{host} will be resumed after its restart, and no other node will be updated',
  },
  // R-2001
  hostUpgrading: { area: 'node', level: 'info', text: '{host} began to install {os}' },
  // R-2001
  hostUpgraded: { area: 'node', level: 'info', text: '{host} was upgraded to {os}' },
  // R-2001
  upgradeRolledBack: {
    area: 'node',
    level: 'error',
    text: 'the installation of {os} on {host} was interrupted, and the host keeps its earlier version',
  },
  // R-2002
  mixedModeBegan: {
    area: 'node',
    level: 'info',
    text: '{cluster} entered mixed mode: {host} runs {os}, and the functional level stays {level}',
    event: { id: 1548, log: 'System' },
  },
  // R-2002
  mixedModeLeft: { area: 'node', level: 'info', text: '{cluster} left mixed mode: all nodes run {os} again' },
  // R-2003
  functionalLevelUpdated: {
    area: 'node',
    level: 'info',
    text: 'the functional level of {cluster} was updated to {level} ({os})',
    event: { id: 1594, log: 'System' },
  },
  // R-2006
  storagePoolUpdated: {
    area: 'disk',
    level: 'info',
    text: 'the storage pool of {cluster} was updated to {os}',
  },
  // R-2007
  clusterUpgraded: {
    area: 'node',
    level: 'info',
    text: 'all nodes of {cluster} were upgraded to {os}, and its functional level can be updated',
  },
  // R-2009
  upgradeUnprepared: {
    area: 'node',
    level: 'warning',
    text: 'a preparation for the upgrade of {cluster} was missing: {reason}',
  },
  // R-2010
  storageChangedInMixedMode: {
    area: 'disk',
    level: 'warning',
    text: '{lun} was {change} while {cluster} is in mixed mode, which Microsoft advises against',
  },
  // R-2008
  upgradeStopped: { area: 'node', level: 'error', text: 'the upgrade of {cluster} stopped: {reason}' },
} as const satisfies Record<string, SimEventInfo>;
