/** The actions of a rolling upgrade to the next version of Windows Server. */
import { INSTALL_MINUTES } from '../versions/rolling-upgrade.ts';
import { FORECAST, whole, type Actions } from './field.ts';

const installMinutes = whole(INSTALL_MINUTES.range, {
  defaultValue: INSTALL_MINUTES.defaultValue,
  title: 'Minutes for Setup',
  description: 'How long the installation takes on one host',
  unit: 'minutes',
});

export const UPGRADE_ACTIONS = {
  upgradeHost: {
    on: 'host',
    path: 'upgrade',
    summary: 'Upgrade Windows: a drained node or an empty host installs the next version of Windows Server',
    fields: { installMinutes },
  },
  upgradeCluster: {
    on: 'cluster',
    path: 'upgrade',
    summary:
      'Upgrade cluster: one node at a time is drained, installs the next version and is resumed. The functional level stays',
    fields: { installMinutes, forecast: FORECAST },
  },
  updateFunctionalLevel: {
    on: 'cluster',
    path: 'update-functional-level',
    summary:
      'Update functional level: mixed mode ends, and no node with the older version can join again. This cannot be undone',
  },
  updateStoragePool: {
    on: 'cluster',
    path: 'update-storage-pool',
    summary: 'Update storage pool: the pool gets the features of the functional level. This cannot be undone',
  },
} as const satisfies Actions;
