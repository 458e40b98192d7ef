/** Schema of the timed actions and random faults of a datacenter file. */
import { groupResiliencyFields } from './resiliency-schema.ts';
import { z } from 'zod';
import { voteFields } from './vote-schema.ts';
import { namesWithMoved, plainActions, type ActionName, type ObjectKind } from '../../domain/actions.ts';
import { LETTERS } from '../../domain/storage/drive-letters.ts';
import {
  FAULT_FIELDS,
  FAULT_KINDS,
  isAmount,
  isChoice,
  isTarget,
  type FaultFieldName,
  type FaultKind,
} from '../../domain/faults.ts';
import { MAINTENANCE_CHOICES } from '../../domain/hosts/maintenance.ts';
import { POWER_PLANS } from '../../domain/hosts/power.ts';
import { AFTER_UPDATE_CHOICES, UPDATE_CHOICES, USUAL_UPDATE } from '../../domain/hosts/updates.ts';
import { LARGEST } from '../../domain/versions.ts';
import { LARGEST_DISK_MB, OWN_DISK_TYPES } from '../../domain/machines/virtual-disks.ts';
import {
  checkpointName,
  duration,
  line,
  list,
  measure,
  name,
  noteText,
  oneOf,
  place,
  text,
  whole,
  witnessShare,
} from './fields.ts';
import { infrastructureOrders } from './infrastructure-schema.ts';
import { siteOrders } from './site-schema.ts';
import { LIMITS } from '../limits.ts';
import { lifecycleOrders } from './lifecycle-schema.ts';
import { dataProtectionOrders } from './replication-schema.ts';
import { storageOrders } from './storage-schema.ts';
import { vmwareOrders } from './vmware-schema.ts';
import { memorySettings, ramMB } from './memory.ts';
import { serviceOrders } from './service-schema.ts';
import { customersOrder } from './customer-schema.ts';
import { moneyOrder } from './money-schema.ts';
import { targetsOrder } from './targets-schema.ts';
import { placementOrders } from './placement-schema.ts';
import { roleFields, roleOrders } from './role-schema.ts';
import { proOrders } from './pro-schema.ts';
import { failbackWindow, policies } from './policies.ts';
import { provisioningOrders } from './provisioning-schema.ts';
import { replicaOrders } from './replica-schema.ts';
import { setupOrders } from './setup-schema.ts';

const at = duration.meta({ description: 'Simulated time since the start' });
const fault = oneOf(FAULT_KINDS as [FaultKind, ...FaultKind[]]);

/** The fields of all faults. Which of them a fault needs depends on its kind; `check-orders.ts` checks that. */
const faultFields = Object.fromEntries(
  [...FAULT_FIELDS].map(([field, of]) => [
    field,
    (isAmount(of)
      ? whole(of.least, of.most)
      : isChoice(of)
        ? oneOf(of.options)
        : !isTarget(of)
          ? z.boolean()
          : of.many
            ? list(name, 16, 1)
            : name
    )
      .optional()
      .meta({ description: of.label }),
  ]),
) as unknown as Record<FaultFieldName, z.ZodOptional<z.ZodType<string | number | boolean | string[]>>>;

/** The actions that a file can start: all values of `do`. */
export const ORDERS: readonly ActionName[] = namesWithMoved(
  'shutDownHost',
  'changePowerPlan',
  'startMaintenanceMode',
);

/** The actions that take nothing but an object of a kind. */
const plain = <Kind extends ObjectKind>(kind: Kind) =>
  z.strictObject({
    at,
    do: z.literal(plainActions(kind, ORDERS)),
    ...({ [kind]: name } as Record<Kind, typeof name>),
  });

const disk = name.meta({
  description: 'The name of the disk; the system disk is named after its virtual machine',
});
const checkpoint = checkpointName.meta({ description: 'The name of the checkpoint' });

export const order = z.discriminatedUnion(
  'do',
  [
    z.strictObject({ at, do: z.literal(['quickMigrate', 'liveMigrate']), vm: name, to: name }),
    plain('vm'),
    z.strictObject({
      at,
      do: z.literal('createCheckpoint'),
      vm: name,
      checkpoint,
      description: text(200).default(''),
    }),
    z.strictObject({ at, do: z.literal(['restoreCheckpoint', 'deleteCheckpoint']), vm: name, checkpoint }),
    z.strictObject({
      at,
      do: z.literal('addDisk'),
      vm: name,
      disk: name,
      type: oneOf(OWN_DISK_TYPES).default('fixed'),
      sizeMB: whole(1, LARGEST_DISK_MB, 'MB'),
      place: place.optional(),
      lun: name.optional().meta({
        description: 'The LUN that stores the virtual hard disk file; default: the LUN of the system disk',
      }),
    }),
    z.strictObject({ at, do: z.literal('removeDisk'), vm: name, disk }),
    ...provisioningOrders,
    z.strictObject({ at, do: z.literal('convertDisk'), vm: name, disk, type: oneOf(OWN_DISK_TYPES) }),
    z.strictObject({
      at,
      do: z.literal('expandDisk'),
      vm: name,
      disk,
      sizeMB: whole(1, LARGEST_DISK_MB, 'MB').meta({ description: 'The new size of the disk' }),
    }),
    z.strictObject({
      at,
      do: z.literal('configureMemory'),
      vm: name,
      ramMB: ramMB.optional(),
      dynamicMemory: z
        .strictObject(memorySettings)
        .nullable()
        .optional()
        .meta({ description: 'null: static memory' }),
    }),
    ...lifecycleOrders,
    plain('host'),
    z.strictObject({ at, do: z.literal('changePowerPlan'), host: name, plan: oneOf(POWER_PLANS) }),
    ...serviceOrders,
    moneyOrder,
    targetsOrder,
    customersOrder,
    ...placementOrders,
    ...roleOrders,
    ...proOrders,
    z.strictObject({
      at,
      do: z.literal('startMaintenanceMode'),
      host: name,
      machines: oneOf(MAINTENANCE_CHOICES)
        .default('save')
        .meta({ description: 'What to do with the virtual machines that are running on the host' }),
    }),
    z.strictObject({
      at,
      do: z.literal('moveGroup'),
      group: name,
      to: name.optional().meta({ description: 'The new owner; default: the best possible node' }),
    }),
    plain('group'),
    z.strictObject({
      at,
      do: z.literal('changeQuorum'),
      cluster: name,
      model: oneOf(['NM', 'NDM', 'NFSM', 'DO', 'NCM']),
      ...voteFields,
      lun: name.optional().meta({ description: 'The witness disk, with NDM and DO' }),
      share: witnessShare.optional().meta({ description: 'The file share witness, with NFSM' }),
    }),
    plain('cluster'),
    z.strictObject({
      at,
      do: z.literal('updateCluster'),
      cluster: name,
      updates: oneOf(UPDATE_CHOICES)
        .default(USUAL_UPDATE.updates)
        .meta({ description: 'The next update that needs a restart, or all that WSUS offers' }),
      afterward: oneOf(AFTER_UPDATE_CHOICES)
        .default(USUAL_UPDATE.afterward)
        .meta({ description: 'Which virtual machines move back: those of the last node, all, or none' }),
    }),
    z.strictObject({ at, do: z.literal('addNode'), cluster: name, host: name }),
    ...infrastructureOrders,
    ...setupOrders,
    ...siteOrders,
    z.strictObject({
      at,
      do: z.literal('configureGroup'),
      group: name,
      preferredOwners: list(name, LARGEST.nodes).optional(),
      antiAffinity: list(line, 8).optional(),
      ...roleFields,
      autoFailback: z.boolean().optional(),
      failbackWindow: failbackWindow.optional(),
      failoverThreshold: whole(0, 100).nullable().optional(),
      failoverPeriod: duration.optional(),
      ...groupResiliencyFields,
      persistent: z.boolean().optional(),
      autoStart: z.boolean().optional(),
      offlineAction: oneOf(['turnOff', 'save', 'shutDown', 'shutDownForced']).optional(),
    }),
    z.strictObject({
      at,
      do: z.literal('configureResource'),
      resource: name.meta({
        description: 'The name of a resource, such as SQL01, Configuration SQL01 or Disk LUN01',
      }),
      possibleOwners: list(name, LARGEST.nodes)
        .nullable()
        .optional()
        .meta({ description: 'null: all nodes' }),
      policies: policies.optional(),
    }),
    z.strictObject({
      at,
      do: z.literal('failOverApplication'),
      guestCluster: name,
      to: name
        .optional()
        .meta({ description: 'The node that takes over the application; default: the next one' }),
    }),
    z.strictObject({
      at,
      do: z.literal('changeDriveLetter'),
      lun: name,
      letter: oneOf(LETTERS).nullable().default(null),
    }),
    plain('array'),
    ...storageOrders,
    ...vmwareOrders,
    plain('lun'),
    ...dataProtectionOrders,
    z.strictObject({ at, do: z.literal('writeNote'), vm: name, note: noteText }),
    ...replicaOrders,
    z.strictObject({
      at,
      do: z.literal('cancelJob'),
      job: whole(1, Number.MAX_SAFE_INTEGER).meta({
        description: 'The number of the job; accepted actions are numbered from 1',
      }),
    }),
    z.strictObject({ at, do: z.literal('healEverything') }),
    z.strictObject({ at, do: z.literal(['injectFault', 'healFault']), fault, ...faultFields }),
  ],
  { error: `it must be one of: ${ORDERS.join(', ')}` },
);

export const randomFault = z.strictObject({
  fault,
  on: list(name, LIMITS.vms, 1)
    .optional()
    .meta({ description: 'The possible targets; default: all objects of the matching kind' }),
  perYear: measure(0.001, 100_000, 'times a year').meta({
    description: 'Average number of faults a year for each target',
  }),
  repair: duration.optional().meta({ description: 'Median repair time: half of all repairs take longer' }),
  spread: measure(0, 3).default(0).meta({
    description:
      'Standard deviation of the logarithm of the repair time; 0: every repair takes the same time',
  }),
  from: duration.prefault('0s'),
  ...faultFields,
});
