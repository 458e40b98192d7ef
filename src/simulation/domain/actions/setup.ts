/** The actions that set up bare hosts and blank disks (R-1950 to R-1956). */
import { LETTERS } from '../storage/drive-letters.ts';
import { choice, flag, id, labeled, text, type Actions } from './field.ts';

const yes = (title: string, description: string) => flag({ defaultValue: true, title, description });

const STEP_LABELS = {
  online: 'Bring online',
  initialized: 'Initialize',
  partitioned: 'Create a partition',
  formatted: 'Format with NTFS',
};

export const SETUP_ACTIONS = {
  installFeatures: {
    on: 'host',
    path: 'features',
    summary: 'Install features: adds the parts of Windows Server that a host needs to become a node',
    fields: {
      clustering: yes('Failover Clustering', 'Every node of a cluster needs this feature'),
      multipath: yes('Multipath I/O', 'Lets the host use more than one path to a disk'),
    },
  },
  createVirtualSwitch: {
    on: 'host',
    path: 'virtual-switch',
    summary:
      'Create virtual switch: connects the virtual machines of a host to the network, over all of its adapters for virtual machines',
    fields: {
      name: text('newName', {
        description: 'Must be the same on all hosts',
        orNull: 'as on the other hosts, or else the name of the network',
      }),
    },
  },
  startIscsiService: {
    on: 'host',
    path: 'start-iscsi-service',
    summary: 'Start iSCSI service: lets a host find and connect to iSCSI targets',
  },
  claimIscsiDisks: {
    on: 'host',
    path: 'claim-iscsi-disks',
    summary:
      'Enable MPIO for iSCSI: Multipath I/O joins the iSCSI sessions of a host into paths to the same disks',
  },
  connectIscsi: {
    on: 'host',
    path: 'iscsi-sessions',
    summary: 'Connect iSCSI: the host starts its iSCSI service and logs on to the array',
    fields: {
      network: id('network', { description: 'Each network for storage is one path', orNull: 'all of them' }),
      multipath: yes('Enable MPIO', 'Without it, the host sees each disk once for each path'),
      persistent: yes('Reconnect after a restart', 'Adds the array to the favorite targets of the host'),
    },
  },
  prepareDisk: {
    on: 'lun',
    path: 'prepare',
    summary: 'Prepare disk: a connected host brings a blank LUN online, initializes it and formats it',
    fields: {
      stage: labeled(STEP_LABELS, {
        defaultValue: 'formatted',
        title: 'Last step',
        description: 'The steps before it are included',
      }),
      letter: choice(LETTERS, {
        title: 'Drive letter',
        description: 'A witness disk or shared volume needs none',
        orNull: 'no new letter',
      }),
    },
  },
} as const satisfies Actions;

export type SetupJob = keyof typeof SETUP_ACTIONS;
