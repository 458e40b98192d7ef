/** Schema of the timed actions on LUNs, and of the move of a virtual machine with its files. */
import { z } from 'zod';
import { LUN_SIZES, VOLUME_KINDS } from '../../domain/storage/storage-actions.ts';
import { TRANSFERS } from '../../domain/machines/vm-move.ts';
import { duration, name, oneOf, whole } from './fields.ts';
import { resiliency } from './pool-schema.ts';

const at = duration.meta({ description: 'Simulated time since the start' });
const size = whole(LUN_SIZES.least, LUN_SIZES.most, 'MB');

const presentation = {
  cluster: name.optional().meta({ description: 'The cluster that gets the LUN' }),
  host: name.optional().meta({ description: 'The single host that gets the LUN' }),
  kind: oneOf(VOLUME_KINDS).default('plain').meta({
    description: 'In a cluster: plain for a disk in Available Storage, or the kind of shared volume',
  }),
};

export const pathChoice = {
  driveLetter: z.boolean().optional().meta({ description: 'The new LUN gets the next free drive letter' }),
  mountedUnder: name.optional().meta({
    description:
      'The new LUN is mounted in a folder of this disk, which belongs to a highly available virtual machine',
  }),
};

export const storageOrders = [
  z.strictObject({
    at,
    do: z.literal('createLun'),
    name: name.optional().meta({ description: 'Default: the first free one of LUN01, LUN02 and so on' }),
    sizeMB: size.default(LUN_SIZES.usual),
    array: name
      .optional()
      .meta({ description: 'Default: an array of the cluster or host that has enough space' }),
    ...presentation,
    ...pathChoice,
    resiliency,
  }),
  z.strictObject({
    at,
    do: z.literal('extendLun'),
    lun: name,
    sizeMB: size.meta({ description: 'The new size of the LUN' }),
  }),
  z.strictObject({ at, do: z.literal('presentLun'), lun: name, ...presentation }),
  z.strictObject({
    at,
    do: z.literal('moveVm'),
    vm: name,
    to: name
      .optional()
      .meta({ description: 'A single host, or a node of another cluster; default: its present host' }),
    transfer: oneOf(TRANSFERS)
      .optional()
      .meta({ description: 'Default: san if that is possible and no LUN is named' }),
    lun: name.optional().meta({
      description:
        'The LUN that receives the files; default: the LUN of the target with the most space, or a new one',
    }),
    newLunMB: size.optional().meta({ description: 'Creates a LUN of this size for the files' }),
  }),
] as const;
