/** One operation for each command. Path, parameters and answer follow from the catalogue of actions. */
import { actionOf, hasJob, type ObjectKind, type ObjectOf } from '../../domain/actions.ts';
import { MAINTENANCE_CHOICES } from '../../domain/hosts/maintenance.ts';
import { isWhole } from '../../domain/names.ts';
import type { JobKind } from '../../domain/records/management.ts';
import { LARGEST_DISK_MB } from '../../domain/machines/virtual-disks.ts';
import type { CommandName } from './commands.ts';
import { acceptedSchema, allHealedSchema, healedSchema, injectedSchema } from './commands.ts';
import { NOTE_DETAILS } from './connect.ts';
import { shownForecast } from './forecast.ts';
import { hostId, lunId, OBJECT_IDS, vmId } from './ids.ts';
import { INFRASTRUCTURE_DETAILS } from './infrastructure.ts';
import { SITE_DETAILS } from './sites.ts';
import { faultSchema } from './management.ts';
import { LIFECYCLE_DETAILS } from './lifecycle.ts';
import { newName } from './names.ts';
import { PROVISIONING_DETAILS } from './provisioning.ts';
import type { Operation } from './operation.ts';
import { operation } from './operation.ts';
import { SERVICE_DETAILS } from './services.ts';
import { CUSTOMER_DETAILS } from './customers.ts';
import { MONEY_DETAILS } from './money.ts';
import { PLACEMENT_DETAILS } from './placement.ts';
import { PRO_DETAILS } from './pro.ts';
import { CONFIGURE_ROLES, failback, keepQuorum } from './roles.ts';
import { groupSettings, letterBody, memoryBody, planBody, quorumBody, resourceBody } from './settings.ts';
import { whole, z } from './schema.ts';
import { updateSettings } from './updates.ts';
import { DATA_PROTECTION_DETAILS } from './data-protection.ts';
import { STORAGE_DETAILS } from './storage-actions.ts';
import { VMWARE_DETAILS } from './vmware-actions.ts';
import { ownDiskType } from './virtual-machine.ts';
import { POOL_DETAILS } from './pools.ts';
import { REPLICA_DETAILS } from './replicas.ts';
import { SETUP_DETAILS } from './setup.ts';

const nothing = z.strictObject({});

const checkpointName = z.string().min(1).max(100);

const diskName = z.string().min(1).max(100).meta({ description: 'Name of the disk' });
/** A name that is also valid as a file name. */
const newDiskName = newName(63).regex(/^[^*?:<>/|\\"]+$/, {
  error: 'a name without any of * ? : < > / | \\ "',
});
const diskSize = whole(1, LARGEST_DISK_MB);

const machinesChoice = z
  .enum(MAINTENANCE_CHOICES)
  .default('save')
  .meta({
    title: 'Virtual machines',
    description: 'Live migration is possible only on a node of a cluster with 2008 R2 or later',
    'x-words': {
      migrate: 'Live migrate; save virtual machines that are not highly available',
      save: 'Save all',
    },
  });

/** What the catalogue does not say. The order is that of the OpenAPI document, of the forms and of the search. */
const DETAILS = {
  quickMigrate: {
    summary:
      'Quick migrate virtual machine: quick migration saves its state, moves it to another node and restores it there',
    body: z.strictObject({ to: hostId, forecast: shownForecast }),
  },
  liveMigrate: {
    summary:
      'Live migrate virtual machine: live migration (2008 R2 or later) copies its memory to another node while it keeps running',
    body: z.strictObject({ to: hostId, forecast: shownForecast }),
  },
  startVm: { summary: 'Start virtual machine: the guest boots, or continues from its saved state' },
  shutDownVm: { summary: 'Shut down virtual machine: the integration components shut down its guest' },
  turnOffVm: {
    summary: 'Turn off virtual machine: the power is cut at once, and all data in memory is lost',
  },
  saveVm: {
    summary:
      'Save virtual machine state: its memory is written to disk, and the next start continues from there',
  },
  pauseVm: { summary: 'Pause virtual machine: its processors stop, and its memory is kept' },
  resumeVm: { summary: 'Resume virtual machine: a paused virtual machine continues' },
  discardSavedState: {
    summary: 'Discard saved state: all data in memory is lost, and the next start boots the guest',
  },
  createCheckpoint: {
    summary:
      'New checkpoint: from then on, changes to the disks are written to separate files. From Windows Server 2016, it is a production checkpoint, which holds no memory',
    body: z.strictObject({
      checkpoint: newName(100).meta({
        title: 'Name',
        description: 'A name that is unique among the checkpoints of this virtual machine',
      }),
      description: z
        .string()
        .max(200)
        .refine(isWhole, { error: 'text without invalid characters' })
        .default('')
        .meta({ description: 'Purpose of the checkpoint' }),
    }),
  },
  restoreCheckpoint: {
    summary:
      'Restore checkpoint: the virtual machine is turned off, and changes that are not in a checkpoint are lost',
    body: z.strictObject({ checkpoint: checkpointName }),
  },
  deleteCheckpoint: {
    summary:
      'Remove checkpoint: its files are merged; before Windows Server 2012, only while the virtual machine is off',
    body: z.strictObject({ checkpoint: checkpointName }),
  },
  addDisk: {
    summary:
      'Add virtual hard disk: a new disk is created, then attached. On 2008 R2 or later, the virtual machine can keep running if the disk is on SCSI',
    body: z.strictObject({
      disk: newDiskName.meta({
        title: 'Name',
        description: 'File name of the disk; must be unique within the virtual machine',
      }),
      type: ownDiskType.default('fixed').meta({
        description: 'A fixed disk takes its full size at once; a dynamic disk grows as data is written',
      }),
      sizeMB: diskSize.meta({ description: 'Size that the guest sees' }),
      place: z.string().max(10).nullable().default(null).meta({
        title: 'Channel',
        description: 'Bus, controller and position, such as SCSI 0:1; null: next free SCSI channel',
      }),
      lun: lunId
        .nullable()
        .default(null)
        .meta({ description: 'LUN that stores the file; null: same LUN as the system disk' }),
    }),
  },
  removeDisk: {
    summary: 'Remove virtual hard disk: the disk is detached, and its file is deleted',
    body: z.strictObject({ disk: diskName }),
  },
  convertDisk: {
    summary:
      'Convert virtual hard disk: the virtual machine must be off. The disk is copied to a new file of the other type; a differencing disk is merged with its parent',
    body: z.strictObject({
      disk: diskName,
      type: ownDiskType.meta({ description: 'New type' }),
    }),
  },
  expandDisk: {
    summary:
      'Expand virtual hard disk: the virtual machine must be off, unless the disk is on SCSI in Windows Server 2012 R2 or later. Its guest then shows the new space as unallocated',
    body: z.strictObject({
      disk: diskName,
      sizeMB: diskSize.meta({ description: 'New size' }),
    }),
  },
  ...PROVISIONING_DETAILS,
  configureMemory: {
    summary: 'Change memory: choose static memory, or Dynamic Memory (2008 R2 or later)',
    body: memoryBody,
    ifMatch: 'the memory settings',
    present: 'memorySettings',
  },
  resetVm: { summary: 'Reset virtual machine: the guest restarts at once, and all data in memory is lost' },
  ...LIFECYCLE_DETAILS,
  pauseNode: {
    summary: 'Pause node: its services and applications keep running, but no others can be moved to it',
    ifMatch: 'the node',
  },
  resumeNode: {
    summary: 'Resume node: services and applications can move to it again',
    body: z.strictObject({ failback }),
    ifMatch: 'the node',
  },
  stopClusterService: {
    summary:
      'Stop cluster service: services and applications first move to other nodes or, if that is not possible, go Offline',
    body: z.strictObject({ keepQuorum }),
  },
  startClusterService: {
    summary: 'Start cluster service: the node joins its cluster or, if the cluster is down, tries to form it',
  },
  addNode: {
    summary: 'Add node: a host that is not in a cluster joins a running cluster',
    body: z.strictObject({ host: hostId }),
  },
  evictNode: {
    summary:
      'Evict node: its services and applications move to other nodes, then the node is removed from the cluster',
  },
  clearNode: {
    summary:
      'Clear cluster configuration: a host that was evicted while it could not be reached can join a cluster again',
  },
  startMaintenanceMode: {
    summary:
      'Start maintenance mode: virtual machines on the host are migrated or saved, and no others are placed on it',
    body: z.strictObject({ machines: machinesChoice, forecast: shownForecast }),
  },
  evacuateNode: {
    summary:
      'Evacuate node: the node is paused, and its virtual machines move to other nodes (Drain Roles, from 2012 R2 on)',
    body: z.strictObject({ forecast: shownForecast }),
  },
  stopMaintenanceMode: { summary: 'Stop maintenance mode: virtual machines can be placed on the host again' },
  updateCluster: {
    summary:
      'Update cluster: one node at a time is emptied, installs updates from WSUS, restarts and is resumed',
    body: z.strictObject({ ...updateSettings, forecast: shownForecast }),
  },
  shutDownHost: {
    summary:
      'Shut down host: services and applications move to other nodes if possible, the remaining virtual machines stop, and the host powers off',
  },
  startHost: {
    summary: 'Start host: the host boots and, if it is a cluster node, starts its cluster service',
  },
  restartHost: {
    summary:
      'Restart host: services and applications move to other nodes if possible, the remaining virtual machines stop, and the host restarts',
  },
  changePowerPlan: {
    summary: 'Change power plan: affects only the power consumption of the host (2008 R2 or later)',
    body: planBody,
    ifMatch: 'the power plan',
    present: 'powerPlan',
  },
  ...PLACEMENT_DETAILS,
  configureRoles: CONFIGURE_ROLES,
  ...PRO_DETAILS,
  moveGroup: {
    summary:
      'Move service or application: it moves to the node that you choose, or to the best possible node',
    body: z.strictObject({
      to: hostId.nullable().default(null).meta({ description: 'Target node; null: best possible node' }),
    }),
  },
  offlineGroup: {
    summary: 'Take service or application offline: it stays Offline until an administrator brings it Online',
  },
  onlineGroup: {
    summary:
      'Bring service or application online: the cluster brings its resources Online and tries Failed ones again',
  },
  changeQuorum: {
    summary: 'Configure cluster quorum settings: the new settings take effect at once',
    body: quorumBody,
    ifMatch: 'the quorum configuration',
    present: 'quorum',
  },
  bringWitnessOnline: { summary: 'Bring witness online: the cluster tries a Failed witness again at once' },
  configureGroup: {
    summary: 'Failover and failback settings: how a service or application reacts when nodes fail and return',
    body: groupSettings,
    ifMatch: 'the settings',
    present: 'groupSettings',
  },
  configureResource: {
    summary: 'Resource policies: what the cluster does when a resource fails, and which nodes can own it',
    body: resourceBody,
    ifMatch: 'the settings',
    present: 'resourceSettings',
  },
  failOverApplication: {
    summary: 'Fail over application: the application moves to another node of its guest cluster',
    body: z.strictObject({
      to: vmId.nullable().default(null).meta({ description: 'Target node; null: next node' }),
    }),
  },
  ...SERVICE_DETAILS,
  ...MONEY_DETAILS,
  ...CUSTOMER_DETAILS,
  changeDriveLetter: {
    summary: 'Change drive letter: possible only while all virtual machines that use the volume are off',
    body: letterBody,
    ifMatch: 'the drive letter',
    present: 'driveLetter',
  },
  rebalanceLuns: { summary: 'Rebalance LUNs: each LUN returns to its preferred controller' },
  ...VMWARE_DETAILS,
  ...STORAGE_DETAILS,
  ...POOL_DETAILS,
  ...DATA_PROTECTION_DETAILS,
  ...NOTE_DETAILS,
  ...REPLICA_DETAILS,
  forceQuorum: {
    summary:
      'Force quorum: this node starts the cluster without a majority, using its own copy of the cluster database',
  },
  ...INFRASTRUCTURE_DETAILS,
  ...SETUP_DETAILS,
  ...SITE_DETAILS,
  injectFault: {
    summary: 'Inject fault',
    body: faultSchema,
    answer: { status: 201, schema: injectedSchema },
  },
  healFault: {
    method: 'DELETE',
    summary: 'Heal fault: the fault ends, and its cause is repaired',
    body: null,
  },
  healEverything: {
    method: 'DELETE',
    summary: 'Heal everything: all active faults end at the same time',
    body: null,
    answer: { status: 200, schema: allHealedSchema },
  },
  cancelJob: { summary: 'Cancel job: possible only while the changes of the job can still be undone' },
} as const satisfies Record<CommandName, Pick<Operation, 'summary'> & Partial<Operation>>;

/** Where the objects of each kind are in the API. */
const PLACES: Record<Exclude<ObjectKind, 'server'>, readonly [path: string, tag: string]> = {
  vm: ['/virtual-machines', 'Virtual machines'],
  guestCluster: ['/guest-clusters', 'Virtual machines'],
  host: ['/hosts', 'Hosts'],
  hostGroup: ['/host-groups', 'Hosts'],
  site: ['/sites', 'Hosts'],
  cluster: ['/clusters', 'Clusters'],
  network: ['/networks', 'Clusters'],
  group: ['/groups', 'Clusters'],
  resource: ['/resources', 'Clusters'],
  lun: ['/storage/luns', 'Storage'],
  array: ['/arrays', 'Storage'],
  libraryItem: ['/library', 'Library'],
  fault: ['/faults', 'Faults'],
  job: ['/jobs', 'Jobs'],
};

/** Long operations answer at once with the job that does the work; clients follow its progress there. */
const accepted = { status: 202, schema: acceptedSchema } as const;
const done = { status: 200, schema: healedSchema } as const;

const operationOf = (name: CommandName): Operation => {
  const { on, path } = actionOf(name);
  const [collection, tag] = on === null && path !== null ? ['', 'Datacenter'] : PLACES[on ?? 'fault'];
  return operation({
    method: 'POST',
    path: collection + (on === null ? '' : `/{${on}}`) + (path === null ? '' : `/${path}`),
    tag,
    params: on ? z.strictObject({ [on]: OBJECT_IDS[on] }) : nothing,
    body: nothing,
    answer: hasJob(name) ? accepted : done,
    ...DETAILS[name],
  });
};

type Derived<N extends CommandName> = Omit<Operation, 'params' | 'query' | 'body' | 'answer'> & {
  params: z.ZodObject<Pick<typeof OBJECT_IDS, ObjectOf<N>>, z.core.$strict>;
  query: typeof nothing;
  body: typeof nothing;
  answer: N extends JobKind ? typeof accepted : typeof done;
};

export const commandOperations = Object.fromEntries(
  (Object.keys(DETAILS) as CommandName[]).map((name) => [name, operationOf(name)]),
) as { [N in CommandName]: Omit<Derived<N>, keyof (typeof DETAILS)[N]> & (typeof DETAILS)[N] };
