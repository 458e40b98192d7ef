/** Schema of the library items of a datacenter file. */
import { z } from 'zod';
import { APPS, GUESTS, type AppKey, type GuestKey } from '../../domain/machines/guests.ts';
import { LIBRARY_KINDS, DEFAULT_DISK_MB } from '../../domain/machines/library.ts';
import { LARGEST } from '../../domain/versions/versions.ts';
import { LARGEST_DISK_MB, OWN_DISK_TYPES } from '../../domain/machines/virtual-disks.ts';
import { listSchema, name, oneOf, textSchema, wholeSchema } from './fields.ts';
import { ramMB } from './memory.ts';
import { MAX_DISKS } from '../../domain/machines/disk-slots.ts';
import { vmDevices } from './device-schema.ts';
import { copiedVmFields } from './copied-vm-schema.ts';

const guest = oneOf(Object.keys(GUESTS) as [GuestKey, ...GuestKey[]]);
const app = oneOf(Object.keys(APPS) as [AppKey, ...AppKey[]]);
const diskSize = wholeSchema(1, LARGEST_DISK_MB, 'MB');

const libraryDisk = z.strictObject({
  type: oneOf(OWN_DISK_TYPES),
  sizeMB: diskSize,
  usedMB: wholeSchema(0, LARGEST_DISK_MB, 'MB'),
  growMBPerHour: wholeSchema(0, 20_000, 'MB').optional(),
});

const options = z.strictObject({
  ...copiedVmFields,
  startsWithHost: z.boolean().optional(),
  startsIfRunning: vmDevices.startsIfRunning,
  startDelaySeconds: vmDevices.startDelaySeconds,
  generation: z.literal(2).optional(),
  liveMigration: z.literal(false).optional(),
  isOfEsx: z.literal(true).optional().meta({ description: 'Its disks are VMDK files' }),
});

const about = { name, description: textSchema(200).default('') };
const hardware = {
  ramMB,
  vcpus: wholeSchema(1, LARGEST.vmCpus).default(1),
  highlyAvailable: z.boolean().default(true),
};
const system = { guest, app: app.default('none') };
const disk = {
  diskType: oneOf(OWN_DISK_TYPES).default('dynamic'),
  diskMB: diskSize.default(DEFAULT_DISK_MB).meta({ description: 'Size that the guest sees, MiB' }),
  fileMB: diskSize.optional().meta({
    description: 'Size of the file of a dynamic disk; default: a fresh installation of the guest',
  }),
  disks: listSchema(libraryDisk, MAX_DISKS, 1)
    .optional()
    .meta({ description: 'All disks, in place of diskType, diskMB and fileMB' }),
  options: options
    .optional()
    .meta({ description: 'The other settings of the virtual machine that it was made from' }),
};

export const libraryItem = z.discriminatedUnion(
  'kind',
  [
    z.strictObject({ kind: z.literal(['template', 'storedVm']), ...about, ...hardware, ...system, ...disk }),
    z.strictObject({ kind: z.literal('hardwareProfile'), ...about, ...hardware }),
    z.strictObject({ kind: z.literal('guestProfile'), ...about, ...system }),
    z.strictObject({ kind: z.literal('disk'), ...about, ...system, ...disk }),
    z.strictObject({ kind: z.literal('iso'), ...about, fileMB: diskSize.default(700) }),
  ],
  { error: `it must be one of: ${Object.keys(LIBRARY_KINDS).join(', ')}` },
);
