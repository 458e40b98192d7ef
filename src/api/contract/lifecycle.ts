/** The requests that change or delete a virtual machine. */
import { OFFLINE_ACTIONS } from '../../domain/clusters/group-settings.ts';
import type { VmId } from '../../domain/ids.ts';
import { cleanMac, MAC_PATTERN, MAC_RULE, MOST_ADAPTERS } from '../../domain/machines/mac-addresses.ts';
import { cleanName, isVisible, NAME_PATTERN, NAME_RULE } from '../../domain/names.ts';
import { LARGEST } from '../../domain/versions.ts';
import {
  DVD_SOURCES,
  LOCKABLE,
  LONGEST_START_DELAY_SECONDS,
  MOST_DELETED,
  START_ACTIONS,
  type Deletion,
  type VmOptions,
  type VmProperties,
} from '../../domain/machines/vm-settings.ts';
import { lunId, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { whole, z } from './schema.ts';
import { memoryBody, presentMemory } from './settings.ts';

const NAME_WORDS = `a name: ${NAME_RULE}`;
const ADAPTERS_WORDS = `a list of 1 to ${MOST_ADAPTERS} adapters`;
const service = z.boolean();

const adapter = z.strictObject({
  macType: z.enum(['static', 'dynamic']).default('static'),
  mac: z
    .string({ error: MAC_RULE })
    .overwrite(cleanMac)
    .regex(MAC_PATTERN, { error: MAC_RULE })
    .nullable()
    .default(null)
    .meta({
      description: 'Static MAC address; null: the present static one, or else one from the pool',
    }),
  dhcpReservation: z
    .boolean()
    .default(false)
    .meta({ description: 'The IP address of the guest is reserved for this MAC address' }),
  connected: z.boolean().default(true),
});

const properties = {
  name: z
    .string({ error: NAME_WORDS })
    .overwrite(cleanName)
    .regex(NAME_PATTERN, { error: NAME_WORDS })
    .refine(isVisible, { error: NAME_WORDS }),
  vcpus: whole(1, LARGEST.vmCpus).meta({ title: 'Processors' }),
  cpuCompatibility: z.boolean().meta({
    title: 'Processor compatibility',
    description: 'Allows migration to a host with older processors of the same vendor (2008 R2 or later)',
  }),
  liveMigration: z.boolean().meta({
    title: 'Can be live migrated',
    description: 'Off for a virtual machine that something keeps from being live migrated, such as a GPU',
  }),
  adapters: z
    .array(adapter, { error: ADAPTERS_WORDS })
    .min(1, { error: ADAPTERS_WORDS })
    .max(MOST_ADAPTERS, { error: ADAPTERS_WORDS })
    .meta({
      description: 'All network adapters',
    }),
  dvd: z
    .strictObject({
      iso: z
        .string()
        .min(1)
        .max(100)
        .meta({ title: 'ISO image', description: 'Name of an ISO image in the library' }),
      source: z.enum(['library', 'host']).default('library').meta({ 'x-words': DVD_SOURCES }),
    })
    .nullable()
    .meta({ title: 'DVD drive', description: 'ISO image in the drive; null: empty' }),
  integrationServices: z.boolean().meta({ title: 'Integration components installed' }),
  integration: z
    .strictObject({
      shutdown: service,
      timeSync: service,
      dataExchange: service,
      heartbeat: service,
      backup: service,
    })
    .partial()
    .meta({ description: 'Integration services that are offered to the guest' }),
  startAction: z.enum(['never', 'ifRunning', 'always']).meta({
    description: 'What its host does after booting, if it is not highly available',
    'x-words': START_ACTIONS,
  }),
  startDelaySeconds: whole(0, LONGEST_START_DELAY_SECONDS).meta({ title: 'Start delay in seconds' }),
  offlineAction: z.enum(['save', 'shutDown', 'shutDownForced', 'turnOff']).meta({
    title: 'Stop action',
    description: 'What happens to it when its host shuts down, or its cluster takes it Offline',
    'x-words': OFFLINE_ACTIONS,
  }),
};

/** A property that is left out does not change. Only the Properties dialog has controls for the last two. */
const propertiesBody = z
  .strictObject({ ...properties, ...memoryBody.shape })
  .partial()
  .extend({
    adapters: properties.adapters.optional().meta({ 'x-form': false }),
    integration: properties.integration.optional().meta({ 'x-form': false }),
  });

export const LIFECYCLE_DETAILS = {
  configureVm: {
    summary:
      'Change properties: processors and MAC addresses can be changed only while the virtual machine is stopped; before Windows Server 2016, so can static memory and the number of adapters',
    body: propertiesBody,
    ifMatch: 'the properties',
    present: 'vmProperties',
  },
  ejectDvd: {
    summary:
      'Eject ISO image: the DVD drive is emptied, so that the image cannot keep the virtual machine on its host',
  },
  reconnectVm: {
    summary:
      'Repair network connection: a network adapter is connected, and the guest and its DHCP reservation are set to its present MAC address',
  },
  updateVmVersion: {
    summary:
      'Upgrade configuration version: the stopped virtual machine gets the newest version that its host runs, and can no longer move to a host with an earlier version of Windows Server',
  },
  makeHighlyAvailable: {
    summary:
      'Make highly available: the virtual machine and its own LUNs join the cluster of its host, with all virtual machines on those LUNs. Before Windows Server 2012 R2, it must be stopped or saved',
  },
  removeHighAvailability: {
    summary:
      'Remove high availability: the virtual machine and its own LUNs stay on their present node, with all virtual machines on those LUNs. Before Windows Server 2012 R2, it must be stopped or saved',
  },
  deleteVm: {
    summary:
      'Delete virtual machine: it must be stopped or saved. Its disks and checkpoints are deleted, and so is each LUN that nothing else uses',
    body: z.strictObject({
      keepLuns: z.boolean().default(false).meta({
        title: 'Keep its LUNs',
        description: 'LUNs that nothing else uses stay on their array, empty',
      }),
    }),
  },
} as const;

/** As the journal stores them. */
export const lifecycleArgs = {
  configureVm: z.object({ vm: vmId, ...propertiesBody.shape }),
  deleteVm: z.object({ vm: vmId, keepLuns: z.boolean() }),
};

export type LifecycleArgs = {
  configureVm: { vm: VmId } & Partial<VmProperties>;
  deleteVm: { vm: VmId; keepLuns: boolean };
};

const tag = 'Virtual machines';
const params = z.strictObject({ vm: vmId });

export const vmProperties = operation({
  method: 'GET',
  path: '/virtual-machines/{vm}/properties',
  tag,
  summary: 'Properties of a virtual machine',
  params,
  answer: {
    status: 200,
    schema: z.object({ ...properties, ...presentMemory.shape }) satisfies z.ZodType<VmProperties>,
  },
});

const options = z.object({
  mostVcpus: z.int().meta({ description: 'Most processors that its guest and its host support' }),
  locks: z
    .partialRecord(z.enum(LOCKABLE), z.string())
    .meta({ description: 'The properties that cannot be changed now, with the reason' }),
}) satisfies z.ZodType<VmOptions>;

const deletion = z.object({
  vms: z.array(z.object({ vm: vmId, name: z.string(), checkpoints: z.int(), hasSavedState: z.boolean() })),
  disks: z.array(z.object({ vm: vmId, name: z.string(), lun: lunId, usedMB: z.number() })),
  luns: z
    .array(z.object({ lun: lunId, name: z.string(), sizeMB: z.number() }))
    .meta({ description: 'LUNs that nothing else uses' }),
  refused: z
    .array(z.object({ vm: vmId, reason: z.string() }))
    .meta({ description: 'Virtual machines that cannot be deleted now' }),
}) satisfies z.ZodType<Deletion>;

const VMS = new RegExp(String.raw`^vm:\d{1,9}(,vm:\d{1,9}){0,${MOST_DELETED - 1}}$`);
const VMS_WORDS = `ids of at most ${MOST_DELETED} virtual machines with commas between them, such as vm:1,vm:2`;

export const lifecycleOperations = {
  vmOptions: operation({
    method: 'GET',
    path: '/virtual-machines/{vm}/property-options',
    tag,
    summary: 'Which properties of a virtual machine can be changed now',
    params,
    answer: { status: 200, schema: options },
  }),
  deletion: operation({
    method: 'GET',
    path: '/deletion-forecast',
    tag,
    summary: 'The disks and LUNs that would be deleted with these virtual machines',
    query: z.strictObject({
      vms: z
        .string({ error: VMS_WORDS })
        .regex(VMS, { error: VMS_WORDS })
        .meta({ description: `The ${VMS_WORDS}` }),
    }),
    answer: { status: 200, schema: deletion },
  }),
};
