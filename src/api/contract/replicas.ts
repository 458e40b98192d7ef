/** The requests, questions and fields of Hyper-V Replica. */
import { VM_VERSIONS } from '../../domain/machines/vm-versions.ts';
import { ADDRESS_PATTERN } from '../../domain/replica/address.ts';
import {
  AUTHENTICATIONS,
  COPY_STATES,
  MOST_RECOVERY_POINTS,
  REPLICA_ENDS,
  REPLICA_HEALTHS,
  REPLICA_STATES,
  REPLICA_TROUBLES,
  STAKES,
  type ReplicaReport,
  LONGEST_DELAY_MS,
} from '../../domain/replica/replica.ts';
import { copyFlaws, missingDisks } from './copy-loss.ts';
import { clusterId, hostId, lunId, simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { whole, z } from './schema.ts';

const flag = (title: string, usual: boolean) => z.boolean().default(usual).meta({ title });

const settings = z.strictObject({
  frequencySeconds: whole(30, 900).meta({ title: 'Seconds between copies', description: '30, 300 or 900' }),
  recoveryPoints: whole(0, MOST_RECOVERY_POINTS).meta({ title: 'Hourly recovery points' }),
  autoResynchronize: z.boolean().meta({ title: 'Resynchronize automatically at night' }),
  connected: z.boolean().meta({ title: 'Connect the network adapters of the replica' }),
  failoverAddress: z
    .string()
    .regex(ADDRESS_PATTERN)
    .nullable()
    .meta({ title: 'IP address after a failover' }),
  resyncFromMinute: whole(0, 1_439).optional().meta({
    title: 'Resynchronize from',
    description: 'Minutes after midnight; default: 1110, which is 18:30',
    'x-empty': 'Default: 18:30',
  }),
  resyncToMinute: whole(0, 1_439).optional().meta({
    title: 'Resynchronize until',
    description: 'Minutes after midnight; default: 360, which is 06:00',
    'x-empty': 'Default: 06:00',
  }),
});

const server = {
  authentication: z.enum(AUTHENTICATIONS).meta({ title: 'Authentication' }),
  port: whole(1, 65_535).meta({ title: 'Port' }),
};
const lun = lunId.nullable().default(null).meta({ description: 'LUN for replicas; null: the usual one' });
const point = whole(0, MOST_RECOVERY_POINTS)
  .default(0)
  .meta({ title: 'Recovery point', description: '0: the latest; 1: the newest hourly one, and so on' });
const start = flag('Start the virtual machine', true);
const copies = flag('Start the first copy now', true);

const atEnd = (usual: string) =>
  z.strictObject({
    end: z
      .enum(REPLICA_ENDS)
      .optional()
      .meta({ title: 'End', 'x-empty': `Default: ${usual}`, description: `Default: ${usual}` }),
  });
const endArgs = z.object({ vm: vmId, end: z.enum(REPLICA_ENDS).optional() });

const bodies = {
  addReplicaBroker: z.strictObject({ name: z.string().min(1).max(63).meta({ title: 'Name' }) }),
  configureReplicaServer: z.strictObject({
    enabled: flag('Accept replicas', true),
    lun,
    ...z.object(server).partial().shape,
  }),
  enableReplication: z.strictObject({
    to: hostId
      .nullable()
      .default(null)
      .meta({ description: 'A single host, or any node of a cluster; null: the first replica server' }),
    lun,
    excludedDisks: z
      .array(z.string().max(260))
      .max(64)
      .default([])
      .meta({ title: 'Disks that are not copied' }),
    start: copies,
    ...settings.partial().shape,
    autoResynchronize: settings.shape.autoResynchronize.optional().meta({ 'x-empty': 'Default: yes' }),
    connected: settings.shape.connected.optional().meta({ 'x-empty': 'Default: no' }),
  }),
  configureVmReplication: z.strictObject({
    ...settings.partial().shape,
    allDisks: z.boolean().optional().meta({ title: 'Copy all disks' }),
  }),
  startInitialReplication: z.strictObject({
    delayMs: whole(0, LONGEST_DELAY_MS).optional().meta({ title: 'Start after' }),
    onMedia: z.boolean().optional().meta({ title: 'Use external media', 'x-empty': 'Default: no' }),
  }),
  startTestFailover: z.strictObject({ point }),
  plannedFailover: z.strictObject({
    shutDown: flag('Shut down the guest first', false),
    reverse: flag('Reverse replication', true),
    start,
  }),
  failOverVm: z.strictObject({ point, start }),
  reverseVmReplication: z.strictObject({ start: copies }),
};

export const REPLICA_DETAILS = {
  addReplicaBroker: {
    summary: 'Add Replica Broker: the role that a cluster needs to send or receive replicas',
    body: bodies.addReplicaBroker,
  },
  configureReplicaServer: {
    summary: 'Configure replica server: a single host, or the cluster of a node, accepts replicas',
    body: bodies.configureReplicaServer,
  },
  enableReplication: {
    summary: 'Enable replication: Hyper-V keeps a copy of the virtual machine on a replica server',
    body: bodies.enableReplication,
  },
  startInitialReplication: {
    summary:
      'Start initial replication: sends the first copy over the network or on external media, now or later',
    body: bodies.startInitialReplication,
  },
  importInitialReplica: {
    summary: 'Import initial replica: reads the first copy from external media at the replica server',
  },
  configureVmReplication: {
    summary: 'Change replication settings: frequency, recovery points, disks and failover address',
    body: bodies.configureVmReplication,
    ifMatch: 'the replication settings',
    present: 'replicaSettings',
  },
  suspendVmReplication: {
    summary: 'Pause replication: nothing is sent, and the log grows',
    body: atEnd('the primary if it works, else the replica'),
  },
  resumeVmReplication: {
    summary: 'Resume replication: sends the logs that have waited',
    body: atEnd('where it was paused'),
  },
  resyncVmReplication: { summary: 'Resynchronize replica: compares all blocks and sends the differences' },
  expandReplica: { summary: 'Expand disks of replica: gives them the sizes of those of the primary' },
  removeVmReplication: {
    summary:
      'Remove replication: at one end, which keeps both copies, or at both, which deletes the other copy',
    body: atEnd('both, which deletes the other copy'),
  },
  deleteOtherCopy: {
    summary: 'Delete other copy: ends replication, and deletes the replica or the former primary',
  },
  resetReplicaStatistics: { summary: 'Reset replication statistics: counts missed cycles again from now' },
  startTestFailover: {
    summary: 'Test failover: creates a virtual machine without a network from a recovery point',
    body: bodies.startTestFailover,
  },
  stopTestFailover: { summary: 'Stop test failover: deletes the virtual machine of the test' },
  prepareFailover: { summary: 'Prepare planned failover: sends the remaining writes and locks the primary' },
  plannedFailover: {
    summary: 'Planned failover: sends the remaining writes of the replicated disks, and fails over',
    body: bodies.plannedFailover,
  },
  failOverVm: {
    summary: 'Unplanned failover: continues from a recovery point, and loses the work since then',
    body: bodies.failOverVm,
  },
  cancelFailover: { summary: 'Cancel failover: turns off the replica and returns to the primary' },
  completeFailover: {
    summary: 'Complete failover: removes the recovery points, after which it cannot be canceled',
  },
  startReplica: {
    summary:
      'Start other copy: the former primary of an unplanned failover, or a replica whose replication was removed',
  },
  turnOffReplica: {
    summary: 'Turn off former primary: ends the second running copy after an unplanned failover',
  },
  markAsReplica: { summary: 'Mark former primary as replica: discards the work that only that copy has' },
  reverseVmReplication: {
    summary: 'Reverse replication: the former primary becomes the replica',
    body: bodies.reverseVmReplication,
  },
} as const;

/** As the journal stores them. */
export const replicaArgs = {
  startInitialReplication: z.object({ vm: vmId, ...bodies.startInitialReplication.shape }),
  suspendVmReplication: endArgs,
  resumeVmReplication: endArgs,
  removeVmReplication: endArgs,
  addReplicaBroker: z.object({ cluster: clusterId, ...bodies.addReplicaBroker.shape }),
  configureReplicaServer: z.object({ host: hostId, ...bodies.configureReplicaServer.shape }),
  enableReplication: z.object({ vm: vmId, ...bodies.enableReplication.shape }),
  configureVmReplication: z.object({ vm: vmId, ...bodies.configureVmReplication.shape }),
  startTestFailover: z.object({ vm: vmId, point }),
  plannedFailover: z.object({ vm: vmId, ...bodies.plannedFailover.shape }),
  // The step of a recovery plan leaves `start` out, which starts it.
  failOverVm: z.object({ vm: vmId, point, start: z.boolean().optional() }),
  reverseVmReplication: z.object({ vm: vmId, start: copies }),
};

export type ReplicaArgs = { [N in keyof typeof replicaArgs]: z.infer<(typeof replicaArgs)[N]> };

export const time = z.number().meta({ description: 'Simulated time; negative before the start' });
const standing = {
  ...settings.shape,
  mode: z.enum(['Primary', 'Replica']),
  state: z.enum(REPLICA_STATES),
  health: z.enum(REPLICA_HEALTHS),
  trouble: z.enum(REPLICA_TROUBLES).nullable(),
  lastFailover: z
    .object({ at: simMs, isPlanned: z.boolean(), pointAt: time, workLostMs: simMs, missingDisks })
    .nullable(),
};

const report = z
  .object({
    ...standing,
    at: simMs,
    primary: hostId,
    replica: hostId,
    lastCopyAt: time.nullable(),
    points: z
      .array(z.object({ at: time, workLostMs: simMs, ...copyFlaws }))
      .meta({ description: 'The recovery points, the latest first' }),
    pendingMB: z.number().meta({ description: 'What the other copy has yet to get, in millions of bytes' }),
    other: z
      .object({ mode: standing.mode, state: z.enum(COPY_STATES), health: standing.health })
      .meta({ description: 'What the host of the other copy shows' }),
    logMB: z.number(),
    latencyMs: simMs.nullable(),
    cycles: z.int(),
    missedCycles: z.int(),
    missingDisks: z.array(z.string()),
    obstacle: z.string().nullable(),
    summary: z.string(),
    mayReturn: z.boolean().optional().meta({
      description: 'The copy that took over is lost, and failOverVm would return to the former primary',
    }),
    stakes: z
      .record(z.enum(STAKES), z.string())
      .optional()
      .meta({ description: 'What each of these actions would lose now' }),
  })
  .meta({ id: 'ReplicaReport' }) satisfies z.ZodType<ReplicaReport>;

export const onVm = { method: 'GET', tag: 'Virtual machines', params: z.strictObject({ vm: vmId }) } as const;

export const replicaSettings = operation({
  ...onVm,
  path: '/virtual-machines/{vm}/replica-settings',
  summary: 'Settings of the replication of a virtual machine',
  answer: { status: 200, schema: z.object(settings.shape) },
});

export const replicaOperations = {
  replica: operation({
    ...onVm,
    path: '/virtual-machines/{vm}/replica',
    summary: 'State, health, last copy and recovery points of the replica of a virtual machine',
    answer: { status: 200, schema: report },
  }),
};

export const replicaFields = {
  replica: z
    .object({
      ...standing,
      host: hostId,
      cluster: clusterId.nullable(),
      removedAt: z
        .array(z.enum(REPLICA_ENDS))
        .readonly()
        .optional()
        .meta({ description: 'The ends at which replication was removed' }),
      firstCopy: z
        .object({ step: z.enum(['scheduled', 'exporting', 'exported', 'importing']) })
        .optional()
        .meta({ description: 'A first copy that waits for its time, or travels on external media' }),
      test: z.object({ vm: vmId, pointAt: time }).nullable(),
      machine: z
        .object({
          ramMB: z.number(),
          vcpus: z.int(),
          configurationVersion: z.enum(VM_VERSIONS).optional(),
          disks: z.array(
            z.object({
              name: z.string().optional(),
              place: z.string().optional(),
              lun: lunId,
              sizeMB: z.number(),
            }),
          ),
        })
        .meta({ description: 'The hardware of the other copy' }),
      former: z
        .object({ runsSince: simMs.nullable() })
        .nullable()
        .meta({ description: 'From a failover until its reversal: since when the former primary runs' }),
    })
    .optional()
    .meta({ description: 'Its other copy under Hyper-V Replica' }),
  testOf: vmId.optional().meta({ description: 'It is the test failover of that virtual machine' }),
};

export const replicaServer = z
  .object({ lun: lunId.nullable(), ...server })
  .optional()
  .meta({ description: 'It accepts replicas' });
