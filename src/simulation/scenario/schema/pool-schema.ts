/** Schema of a pool of Storage Spaces Direct. */
import { assumed } from './assumed-schema.ts';
import { z } from 'zod';
import { POOL_DRIVES, POOL_SERVERS, RESILIENCIES } from '../../domain/pools/layouts.ts';
import { LUN_SIZES } from '../../domain/storage/volume-limits.ts';
import { driveLetter, listSchema, measureSchema, name, oneOf, wholeSchema } from './fields.ts';
import { LIMITS } from '../limits.ts';

const resiliency = oneOf(RESILIENCIES).optional().meta({
  description:
    'For a volume of a pool; default: twoWayMirror with 2 servers, otherwise threeWayMirror. Parity needs 4 servers; the nested kinds need exactly 2, and 2019',
});

const volume = z.strictObject({
  name,
  sizeMB: wholeSchema(LUN_SIZES.min, LUN_SIZES.max, 'MB'),
  resiliency,
  letter: driveLetter.optional(),
});

export const pool = z.strictObject({
  name,
  assumed,
  cluster: name.meta({ description: 'Its nodes bring the drives; needs 2016, and 2 to 16 nodes' }),
  media: oneOf(['flash', 'hardDisks']).default('flash').meta({ description: 'The kind of capacity drives' }),
  drives: wholeSchema(POOL_DRIVES.min, POOL_DRIVES.max).meta({
    description: 'Capacity drives in each server; at least 4 with a cache or a nested volume',
  }),
  driveGB: wholeSchema(100, 100_000, 'GB').meta({
    description: 'Size of a capacity drive, in GB of 10^9 bytes',
  }),
  cacheDrives: wholeSchema(0, 16).default(0).meta({
    description: 'Cache drives in each server: none, or at least 2. Hard disks need them',
  }),
  formerServers: wholeSchema(POOL_SERVERS.min, POOL_SERVERS.max).optional().meta({
    description: 'How many servers the pool had before nodes were evicted, which its volumes were made for',
  }),
  repairMBs: measureSchema(1, 100_000, 'MB/s').optional().meta({
    description:
      'Rate of all repairs together; default: 500 with flash and 120 with hard disks, which are estimates',
  }),
  volumes: listSchema(volume, LIMITS.poolVolumes).meta({
    description: 'Each is a Cluster Shared Volume, which virtual machines name in "luns"',
  }),
});
