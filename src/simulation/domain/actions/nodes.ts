/** The actions on a host as a node of its cluster, and on its power. */
import { POWER_PLAN_NAMES } from '../hosts/power.ts';
import { AFTER_UPDATE_LABELS, UPDATE_LABELS, DEFAULT_UPDATE } from '../hosts/updates.ts';
import { choice, flag, FORECAST, id, labeled, type Actions } from './field.ts';

const byFreeMemory = choice([true], {
  optional: true,
  inRequest: false,
  inFile: null,
  description: 'Only in histories from before hosts had ratings',
});

const MAINTENANCE_LABELS = {
  migrate: 'Live migrate; save virtual machines that are not highly available',
  save: 'Save all',
};

export const UPDATE_SETTINGS = {
  updates: labeled(UPDATE_LABELS, {
    defaultValue: DEFAULT_UPDATE.updates,
    title: 'Updates',
    description: 'Which updates are approved and installed',
    inFile: { description: 'The next update that needs a restart, or all that WSUS offers' },
  }),
  afterward: labeled(AFTER_UPDATE_LABELS, {
    defaultValue: DEFAULT_UPDATE.afterward,
    title: 'Afterward',
    description: 'Which virtual machines move back after the last node, which is empty then',
  }),
};

export const NODE_ACTIONS = {
  pauseNode: {
    on: 'host',
    path: 'pause-node',
    summary: 'Pause node: its services and applications keep running, but no others can be moved to it',
    ifMatch: 'the node',
  },
  resumeNode: {
    on: 'host',
    path: 'resume-node',
    summary: 'Resume node: services and applications can move to it again',
    ifMatch: 'the node',
    fields: {
      failback: flag({
        optional: true,
        title: 'Fail roles back',
        description: 'The roles that were drained from the node move back to it (2012 R2 and later)',
      }),
    },
  },
  stopClusterService: {
    on: 'host',
    path: 'stop-cluster-service',
    summary:
      'Stop cluster service: services and applications first move to other nodes or, if that is not possible, go Offline',
    fields: {
      keepQuorum: flag({
        optional: true,
        title: 'Keep quorum',
        description: 'Refuse the stop if the cluster would lose quorum, as Stop-ClusterNode does',
      }),
    },
  },
  startClusterService: {
    on: 'host',
    path: 'start-cluster-service',
    summary: 'Start cluster service: the node joins its cluster or, if the cluster is down, tries to form it',
  },
  addNode: {
    on: 'cluster',
    path: 'nodes',
    summary: 'Add node: a host that is not in a cluster joins a running cluster',
    fields: {
      host: id('host'),
      noStorage: flag({
        optional: true,
        title: 'Leave free disks out',
        description:
          'Otherwise the cluster also takes the formatted disks that all nodes see and that are not in use',
      }),
    },
  },
  evictNode: {
    on: 'host',
    path: 'evict',
    summary:
      'Evict node: its services and applications move to other nodes, then the node is removed from the cluster',
  },
  clearNode: {
    on: 'host',
    path: 'clear-node',
    summary:
      'Clear cluster configuration: a host that was evicted while it could not be reached can join a cluster again',
  },
  startMaintenanceMode: {
    on: 'host',
    path: 'start-maintenance-mode',
    summary:
      'Start maintenance mode: virtual machines on the host are migrated or saved, and no others are placed on it',
    fields: {
      machines: labeled(MAINTENANCE_LABELS, {
        defaultValue: 'save',
        title: 'Virtual machines',
        description: 'Live migration is possible only on a node of a cluster with 2008 R2 or later',
      }),
      forecast: FORECAST,
      byFreeMemory,
    },
  },
  evacuateNode: {
    on: 'host',
    path: 'evacuate',
    summary:
      'Evacuate node: the node is paused, and its virtual machines move to other nodes (Drain Roles, from 2012 R2 on)',
    fields: { forecast: FORECAST, byFreeMemory },
  },
  stopMaintenanceMode: {
    on: 'host',
    path: 'stop-maintenance-mode',
    summary: 'Stop maintenance mode: virtual machines can be placed on the host again',
  },
  updateCluster: {
    on: 'cluster',
    path: 'update',
    summary:
      'Update cluster: one node at a time is emptied, installs updates from WSUS, restarts and is resumed',
    fields: { ...UPDATE_SETTINGS, forecast: FORECAST },
  },
  shutDownHost: {
    on: 'host',
    path: 'shutdown',
    summary:
      'Shut down host: services and applications move to other nodes if possible, the remaining virtual machines stop, and the host powers off',
  },
  startHost: {
    on: 'host',
    path: 'start',
    summary: 'Start host: the host boots and, if it is a cluster node, starts its cluster service',
  },
  restartHost: {
    on: 'host',
    path: 'restart',
    summary:
      'Restart host: services and applications move to other nodes if possible, the remaining virtual machines stop, and the host restarts',
  },
  changePowerPlan: {
    on: 'host',
    path: 'power-plan',
    summary: 'Change power plan: affects only the power consumption of the host (2008 R2 or later)',
    ifMatch: 'the power plan',
    present: 'powerPlan',
    fields: {
      plan: labeled(POWER_PLAN_NAMES, {
        title: 'Power plan',
        description: 'The Balanced plan parks idle processors',
      }),
    },
  },
} as const satisfies Actions;
