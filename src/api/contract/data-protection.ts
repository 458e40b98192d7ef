/** The requests and questions of replication, backup and restore. */
import { BACKUP_STAGES } from '../../domain/backup/backup.ts';
import { LINK_MBITS } from '../../domain/replication/actions.ts';
import {
  COPY_STATES,
  INTERVAL_MINUTES,
  REPLICATION_KINDS,
  type ReplicationReport,
} from '../../domain/replication/replication.ts';
import { KIND_LABELS } from '../../domain/replication/text.ts';
import { LUN_SIZES } from '../../domain/storage/storage-actions.ts';
import { arrayId, flowId, hostId, jobId, lunId, simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { whole, z } from './schema.ts';

const settings = z.strictObject({
  kind: z.enum(REPLICATION_KINDS).meta({
    title: 'Kind',
    description: 'Synchronous loses no work, but every write waits for the other site',
    'x-words': KIND_LABELS,
  }),
  intervalMinutes: whole(INTERVAL_MINUTES.least, INTERVAL_MINUTES.most).meta({
    title: 'Minutes between snapshots',
    description: 'Applies only to scheduled snapshots',
  }),
  linkMbits: whole(LINK_MBITS.least, LINK_MBITS.most).meta({
    title: 'Link speed in Mbit/s',
    description: 'The link between the two sites carries data with four fifths of this',
  }),
});

/** A datacenter file can give a link a speed such as 1.5 Mbit/s. */
const present = z.object({ ...settings.shape, linkMbits: z.number() });

const restore = z.strictObject({
  lun: lunId
    .nullable()
    .default(null)
    .meta({ description: 'LUN that receives the files; null: its own, or the best one if that is lost' }),
  newLunMB: whole(LUN_SIZES.least, LUN_SIZES.most).nullable().default(null).meta({
    title: 'Size of a new LUN',
    description: 'Creates a LUN for the files; null: only if one is needed',
  }),
});

export const DATA_PROTECTION_DETAILS = {
  configureReplication: {
    summary: 'Change replication: sets how the copy in the other site is kept, and the speed of the link',
    body: settings.partial(),
    ifMatch: 'the replication settings',
    present: 'replicationSettings',
  },
  resyncReplication: {
    summary: 'Resynchronize replication: after a failover, the array that was the source becomes the copy',
  },
  backUpVm: {
    summary: 'Back up virtual machine: its host takes a snapshot and copies its files to the backup server',
  },
  restoreVm: {
    summary:
      'Restore from backup: the backup replaces the files of a stopped virtual machine, which then starts',
    body: restore,
  },
} as const;

/** As the journal stores them. */
export const dataProtectionArgs = {
  configureReplication: z.object({
    array: arrayId,
    kind: z.enum(REPLICATION_KINDS).optional(),
    intervalMinutes: z.int().optional(),
    linkMbits: z.int().optional(),
  }),
  restoreVm: z.object({ vm: vmId, lun: lunId.nullable(), newLunMB: z.int().nullable() }),
};

export type DataProtectionArgs = {
  [N in keyof typeof dataProtectionArgs]: z.infer<(typeof dataProtectionArgs)[N]>;
};

const amount = (description: string) => z.number().meta({ description });

const report = z
  .object({
    at: simMs,
    source: arrayId.meta({ description: 'Array with the writable LUNs' }),
    target: arrayId.meta({ description: 'Array with the copy' }),
    luns: z.array(lunId),
    ...present.shape,
    km: z.number(),
    state: z.enum(COPY_STATES),
    backlogMB: amount('What the copy lacks, in MB'),
    currentTo: amount('The copy has every write up to this time; null: it cannot be used').nullable(),
    workLostMs: amount('Work that a failover would lose now').nullable(),
    worstLossMs: amount('The most work that a failover would lose in the next day').nullable(),
    lastContactAt: amount('When an interrupted replication last sent anything').optional(),
    unknown: z.literal(true).optional().meta({
      description:
        'In a drill: what was written since the last contact is hidden, so backlog and losses say nothing',
    }),
    drainMs: amount('Time to send the backlog if nothing more is written; null: nothing is sent').nullable(),
    writesMBs: z.number(),
    linkMBs: z.number(),
    writeLatencyMs: amount('Time of a write on an idle array'),
    neededMbits: amount('The slowest link that keeps up with the virtual machines that run now'),
    summary: z.string(),
    warning: z.string().nullable(),
    chart: z
      .array(z.object({ at: simMs, backlogMB: z.number() }))
      .meta({ description: 'The backlog over the last day, and over the next one if nothing changes' }),
  })
  .meta({ id: 'ReplicationReport' }) satisfies z.ZodType<ReplicationReport>;

const onArray = { method: 'GET', tag: 'Storage', params: z.strictObject({ array: arrayId }) } as const;

export const replicationSettings = operation({
  ...onArray,
  path: '/arrays/{array}/replication-settings',
  summary: 'Settings of the replication that an array takes part in',
  answer: { status: 200, schema: present },
});

export const dataProtectionOperations = {
  replication: operation({
    ...onArray,
    path: '/arrays/{array}/replication',
    summary:
      'State and backlog of the replication that an array takes part in, and the work that a failover would lose',
    answer: { status: 200, schema: report },
  }),
  backupOutlook: operation({
    method: 'GET',
    path: '/virtual-machines/{vm}/backup-outlook',
    tag: 'Virtual machines',
    summary: 'What a backup or a restore would mean now, or why it is not possible. Nothing is changed',
    params: z.strictObject({ vm: vmId }),
    answer: { status: 200, schema: z.object({ backup: z.string(), restore: z.string() }) },
  }),
};

/** The fields of a virtual machine. */
export const backupFields = {
  lastBackup: z
    .object({ at: z.int().meta({ description: 'Time of its snapshot; negative before the start' }) })
    .nullable(),
  backupWork: z
    .object({
      job: jobId,
      host: hostId,
      stage: z.enum(BACKUP_STAGES),
      since: simMs,
      lookAt: simMs.nullable(),
      flow: flowId.nullable(),
      resumes: z.boolean().meta({ description: 'The job starts the virtual machine again however it ends' }),
      lun: lunId.nullable().meta({ description: 'LUN that receives the files of a restore' }),
      reservedMB: z.number(),
    })
    .nullable()
    .meta({ description: 'Backup or restore that is in progress' }),
  lastRestore: z.object({ at: simMs, workLostMs: simMs, downtimeMs: simMs.nullable() }).nullable(),
};
