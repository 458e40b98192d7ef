/** Response schemas of jobs, faults, events (published as `Fact`) and the datacenter itself. */
import { JOB_KINDS } from '../../simulation/domain/actions/job-labels.ts';
import type { SimEvent, SimEventName, EventLevel, WindowsEvent } from '../../simulation/domain/events.ts';
import { SIM_EVENTS } from '../../simulation/domain/events.ts';
import type { Fault } from '../../simulation/domain/faults.ts';
import {
  FAULT_KINDS,
  faultFields,
  isAmount,
  isChoice,
  isTarget,
  type FaultField,
} from '../../simulation/domain/faults.ts';
import type { ActiveFault, Job } from '../../simulation/domain/records/management.ts';
import { LARGEST } from '../../simulation/domain/versions/versions.ts';
import {
  arrayId,
  clusterId,
  componentId,
  eventId,
  faultId,
  flowId,
  groupId,
  guestClusterId,
  hostId,
  jobId,
  libraryItemId,
  lunId,
  migrationId,
  networkId,
  nodeId,
  resourceId,
  serverId,
  simMs,
  siteId,
  siteLinkId,
  vmId,
  disasterId,
  storeId,
} from './ids.ts';
import { forecastSchema } from './forecast.ts';
import { entitySchema, whole, z } from './schema.ts';
import { copyFate, rebuildQueue, recoveryFields } from './backup-stores.ts';
import type { Disaster } from '../../simulation/domain/backup/disaster.ts';

export const jobSchema = entitySchema<Job>()({
  id: jobId,
  kind: z.enum(JOB_KINDS),
  vm: vmId.nullable(),
  group: groupId.nullable(),
  guestCluster: guestClusterId.nullable(),
  host: hostId.nullable(),
  cluster: clusterId.nullable(),
  lun: lunId.nullable(),
  subject: z.string().nullable().meta({ description: 'The name of its object, if that has no id' }),
  target: hostId.nullable(),
  state: z.enum(['running', 'completed', 'failed', 'canceled']),
  startedAt: simMs,
  endedAt: simMs.nullable(),
  steps: z.array(
    z.object({
      name: z.string(),
      state: z.enum(['waiting', 'running', 'completed', 'failed', 'canceled']),
      since: simMs.nullable(),
      endedAt: simMs.nullable(),
    }),
  ),
  error: eventId.nullable(),
  because: eventId,
  migration: migrationId.nullable(),
  proTipId: z.string().nullable().meta({ description: 'The PRO tip for which it was started' }),
  queue: rebuildQueue,
  forecast: forecastSchema
    .nullable()
    .meta({ description: 'The forecast that was shown before the action was started' }),
}).meta({ id: 'Job' });

const TARGETS = {
  host: hostId,
  network: networkId,
  lun: lunId,
  array: arrayId,
  vm: vmId,
  cluster: clusterId,
  server: serverId,
  site: siteId,
  siteLink: siteLinkId,
};

const faultField = (field: FaultField): z.core.$ZodType =>
  isAmount(field)
    ? whole(field.min, field.max).meta({ description: field.label })
    : isChoice(field)
      ? z.enum(field.options).default(field.defaultValue).meta({ description: field.label })
      : !isTarget(field)
        ? z.boolean().default(field.defaultValue).meta({ description: field.label })
        : field.many
          ? z.array(TARGETS[field.is]).min(1).max(LARGEST.nodes).meta({ description: field.label })
          : TARGETS[field.is];

const faultKinds = FAULT_KINDS.map((kind) =>
  z.strictObject({
    kind: z.literal(kind),
    ...Object.fromEntries(faultFields(kind).map(([name, field]) => [name, faultField(field)])),
  }),
);

// Generated from the fault catalog. The cast is needed because the type of each fault is lost in the loop.
export const faultSchema = z.discriminatedUnion(
  'kind',
  faultKinds as [(typeof faultKinds)[number], ...typeof faultKinds],
) as unknown as z.ZodType<Fault, Fault>;

export const activeFaultSchema = entitySchema<ActiveFault>()({
  id: faultId,
  fault: faultSchema,
  since: simMs,
  because: eventId,
  ...recoveryFields,
}).meta({ id: 'Fault' });

export const disasterSchema = entitySchema<Disaster>()({
  id: disasterId,
  fault: faultSchema,
  at: simMs,
  because: eventId,
  vms: z.array(vmId).meta({ description: 'The virtual machines that lost their files, or were encrypted' }),
  copies: z.array(copyFate).meta({ description: 'What became of their copies' }),
}).meta({ id: 'Disaster' });

const ids = z.object({
  cluster: clusterId.optional(),
  network: networkId.optional(),
  host: hostId.optional(),
  node: nodeId.optional(),
  component: componentId.optional(),
  array: arrayId.optional(),
  lun: lunId.optional(),
  group: groupId.optional(),
  resource: resourceId.optional(),
  vm: vmId.optional(),
  guestCluster: guestClusterId.optional(),
  libraryItem: libraryItemId.optional(),
  flow: flowId.optional(),
  migration: migrationId.optional(),
  job: jobId.optional(),
  fault: faultId.optional(),
  server: serverId.optional(),
  site: siteId.optional(),
  siteLink: siteLinkId.optional(),
  store: storeId.optional(),
});

export const eventSchema = entitySchema<SimEvent>()({
  id: eventId,
  at: simMs,
  cause: eventId.meta({
    description: 'Number of the event that caused it; 0 is the start of the simulation',
  }),
  kind: z.enum(Object.keys(SIM_EVENTS) as SimEventName[]),
  ids,
  data: z.record(z.string(), z.union([z.string(), z.number()])).optional(),
}).meta({ id: 'Fact' });

export const levelSchema = z.enum([
  'info',
  'warning',
  'error',
  'critical',
]) satisfies z.core.$ZodType<EventLevel>;

export const logSchema = z.enum([
  'System',
  'FailoverClustering/Operational',
  'Hyper-V-High-Availability',
  'Hyper-V-Worker',
  'Hyper-V-VMMS',
]) satisfies z.core.$ZodType<WindowsEvent['log']>;

/**
 * The kind of the most specific object that an event is about. Groups and resources count as the object that they
 * contain.
 */
export const objectSchema = z.enum([
  'vm',
  'host',
  'lun',
  'array',
  'cluster',
  'guestCluster',
  'network',
  'server',
  'job',
]);

export const datacenterSchema = z
  .object({
    name: z.string(),
    description: z.string(),
    startsAt: z.string().meta({ description: 'Local date and time at the start, YYYY-MM-DDTHH:MM:SS' }),
    seed: z.string(),
    timing: z.object({ profile: z.enum(['reference', 'calibrated']), jitter: z.boolean() }),
    realNames: z
      .literal(true)
      .optional()
      .meta({ description: "Present if it holds the user's own data. The API never replaces names" }),
    namesInFiles: z
      .record(z.enum(['clusters', 'hosts', 'vms', 'groups', 'networks']), z.array(z.string()))
      .optional()
      .meta({ description: 'Present for an import: the names that it read, and did not invent' }),
    firstVmNames: z.array(z.string()).optional().meta({
      description:
        'Present for an import: the names with which its virtual machines began, in the order of their ids',
    }),
    eventsAt: z.array(z.number()).optional().meta({
      description: 'When the timed actions (orders) of its file start, in ms. Absent in a lesson or drill',
    }),
    run: z
      .int()
      .meta({ description: 'Increases each time the datacenter is started again or another one is opened' }),
  })
  .meta({ id: 'Datacenter' });

export const runSchema = z.object({ run: z.int() });
