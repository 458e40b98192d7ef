/** The operations that set up bare hosts and blank disks. */
import { DISK_STEPS } from '../../domain/hosts/bare.ts';
import { NAME_PATTERN, NAME_RULE } from '../../domain/names.ts';
import { LETTERS } from '../../domain/storage/drive-letters.ts';
import { hostId, lunId, networkId } from './ids.ts';
import { newName } from './names.ts';
import { z } from './schema.ts';

const yes = (title: string, description: string) => z.boolean().default(true).meta({ title, description });

const features = z.strictObject({
  clustering: yes('Failover Clustering', 'Every node of a cluster needs this feature'),
  multipath: yes('Multipath I/O', 'Lets the host use more than one path to a disk'),
});

const virtualSwitch = z.strictObject({
  name: newName(63)
    .regex(NAME_PATTERN, { error: `a name: ${NAME_RULE}` })
    .nullable()
    .default(null)
    .meta({
      description:
        'Must be the same on all hosts; null: as on the other hosts, or else the name of the network',
    }),
});

const sessions = z.strictObject({
  network: networkId
    .nullable()
    .default(null)
    .meta({ description: 'Each network for storage is one path; null: all of them' }),
  multipath: yes('Enable MPIO', 'Without it, the host sees each disk once for each path'),
  persistent: yes('Reconnect after a restart', 'Adds the array to the favorite targets of the host'),
});

const disk = z.strictObject({
  stage: z
    .enum(DISK_STEPS)
    .default('formatted')
    .meta({
      title: 'Last step',
      description: 'The steps before it are included',
      'x-words': {
        online: 'Bring online',
        initialized: 'Initialize',
        partitioned: 'Create a partition',
        formatted: 'Format with NTFS',
      },
    }),
  letter: z.enum(LETTERS).nullable().default(null).meta({
    title: 'Drive letter',
    description: 'A witness disk or shared volume needs none; null: no new letter',
  }),
});

export const SETUP_DETAILS = {
  installFeatures: {
    summary: 'Install features: adds the parts of Windows Server that a host needs to become a node',
    body: features,
  },
  createVirtualSwitch: {
    summary:
      'Create virtual switch: connects the virtual machines of a host to the network, over all of its adapters for virtual machines',
    body: virtualSwitch,
  },
  startIscsiService: { summary: 'Start iSCSI service: lets a host find and connect to iSCSI targets' },
  claimIscsiDisks: {
    summary:
      'Enable MPIO for iSCSI: Multipath I/O joins the iSCSI sessions of a host into paths to the same disks',
  },
  connectIscsi: {
    summary: 'Connect iSCSI: the host starts its iSCSI service and logs on to the array',
    body: sessions,
  },
  prepareDisk: {
    summary: 'Prepare disk: a connected host brings a blank LUN online, initializes it and formats it',
    body: disk,
  },
} as const;

/** The arguments as the journal stores them. */
export const setupArgs = {
  installFeatures: z.object({ host: hostId, ...features.shape }),
  createVirtualSwitch: z.object({ host: hostId, ...virtualSwitch.shape }),
  connectIscsi: z.object({ host: hostId, ...sessions.shape }),
  prepareDisk: z.object({ lun: lunId, ...disk.shape }),
};
