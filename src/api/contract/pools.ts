/** Schemas for Storage Spaces Direct. A pool is part of its array's record, and a volume is part of its LUN's record. */
import { RESILIENCIES } from '../../simulation/domain/pools/layouts.ts';
import { clusterId, eventId, hostId, lunId, simMs } from './ids.ts';
import { z } from './schema.ts';

const resiliency = z.enum(RESILIENCIES);

const server = z.object({
  host: hostId,
  drives: z.int().meta({ description: 'Capacity drives, working or not' }),
  out: z
    .array(
      z.object({
        drive: z.int(),
        why: z.enum(['failed', 'pulled', 'cacheFailed']),
        since: simMs,
        isRetired: z.boolean(),
      }),
    )
    .meta({ description: 'Drives that do not work; capacity and cache drives are each numbered from 1' }),
  isPresent: z.boolean().meta({ description: 'It is a member of the running cluster' }),
  maintenance: z
    .enum(['administrator', 'drain'])
    .nullable()
    .meta({ description: 'Storage maintenance mode, and what turned it on' }),
});

const gap = z.object({
  lun: lunId,
  host: hostId,
  drive: z.int().nullable().meta({ description: 'null: all drives of the server' }),
  kind: z.enum(['missed', 'retired', 'failed', 'cacheFailed']),
  state: z.enum(['waiting', 'repairing', 'suspended']),
  leftMB: z.number().meta({ description: 'MiB to copy at the time "at" of the pool' }),
  rate: z.number().meta({ description: 'Change of leftMB in a millisecond' }),
  totalMB: z.number(),
  mostMB: z.number().meta({ description: 'leftMB does not grow beyond this' }),
  since: simMs,
  because: eventId,
});

export const poolSchema = z
  .object({
    cluster: clusterId,
    media: z.enum(['flash', 'hardDisks']),
    drives: z.int().meta({ description: 'Capacity drives of a server that joins' }),
    driveGB: z.number().meta({ description: 'Size of a capacity drive, in GB of 10^9 bytes' }),
    cacheDrives: z.int(),
    repairMBs: z.number(),
    servers: z.array(server),
    gaps: z.array(gap).meta({ description: 'What each server lacks of each volume: the storage jobs' }),
    hasQuorum: z.boolean(),
    spare: z
      .int()
      .meta({ description: 'Servers that may still fail at once with all volumes staying online' }),
    healthyAt: simMs
      .nullable()
      .meta({ description: 'When the running repairs will have made all volumes healthy' }),
    fillMB: z.number().meta({ description: 'Space that a fault has taken, in MiB' }),
    isOverThreshold: z.boolean().optional().meta({ description: 'More than 70 % of the pool is allocated' }),
    at: simMs,
    nextAt: simMs.nullable(),
  })
  .optional()
  .meta({ description: 'Only for a pool of Storage Spaces Direct, whose raid and controllers mean nothing' });

export const poolVolumeSchema = z
  .object({
    resiliency,
    footprint: z.number().meta({ description: 'Space in the pool for each byte of the volume' }),
    state: z.enum(['healthy', 'degraded', 'detached', 'lost']),
  })
  .optional()
  .meta({ description: 'Only for a volume of a pool' });
