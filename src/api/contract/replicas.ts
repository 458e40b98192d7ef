/** The read operation and the entity fields of Hyper-V Replica. */
import { REPLICA_SERVER, REPLICA_SETTINGS } from '../../simulation/domain/replica/action-rows.ts';
import { VM_VERSIONS } from '../../simulation/domain/machines/vm-versions.ts';
import {
  COPY_STATES,
  REPLICA_ENDS,
  REPLICA_HEALTHS,
  REPLICA_STATES,
  REPLICA_PROBLEMS,
  LOSS_ACTIONS,
  type ReplicaReport,
} from '../../simulation/domain/replica/replica.ts';
import { copyFlaws, missingDisks } from './copy-loss.ts';
import { fieldSchemasOf } from './fields.ts';
import { clusterId, hostId, lunId, simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';

export const time = z.number().meta({ description: 'Simulated time; negative before the start' });
const statusFields = {
  ...fieldSchemasOf(REPLICA_SETTINGS),
  mode: z.enum(['Primary', 'Replica']),
  state: z.enum(REPLICA_STATES),
  health: z.enum(REPLICA_HEALTHS),
  trouble: z.enum(REPLICA_PROBLEMS).nullable(),
  lastFailover: z
    .object({ at: simMs, isPlanned: z.boolean(), pointAt: time, workLostMs: simMs, missingDisks })
    .nullable(),
};

const report = z
  .object({
    ...statusFields,
    at: simMs,
    primary: hostId,
    replica: hostId,
    lastCopyAt: time.nullable(),
    points: z
      .array(z.object({ at: time, workLostMs: simMs, ...copyFlaws }))
      .meta({ description: 'The recovery points, the latest first' }),
    pendingMB: z.number().meta({ description: 'What the other copy has yet to get, in millions of bytes' }),
    other: z
      .object({ mode: statusFields.mode, state: z.enum(COPY_STATES), health: statusFields.health })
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
      .record(z.enum(LOSS_ACTIONS), z.string())
      .optional()
      .meta({ description: 'What each of these actions would lose now' }),
  })
  .meta({ id: 'ReplicaReport' }) satisfies z.ZodType<ReplicaReport>;

export const onVm = { method: 'GET', tag: 'Virtual machines', params: z.strictObject({ vm: vmId }) } as const;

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
      ...statusFields,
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
  .object({ lun: lunId.nullable(), ...fieldSchemasOf(REPLICA_SERVER) })
  .optional()
  .meta({ description: 'It accepts replicas' });
