/** Schema of the timed actions that create virtual machines or change the library. */
import { z } from 'zod';
import { VOLUME_KINDS } from '../../domain/storage/storage-actions.ts';
import { LARGEST } from '../../domain/versions.ts';
import { OWN_DISK_TYPES } from '../../domain/machines/virtual-disks.ts';
import { duration, name, oneOf, whole } from './fields.ts';
import { app, diskSize, guest, hardware, system } from './library-schema.ts';
import { ramMB } from './memory.ts';
import { pathChoice } from './storage-schema.ts';

const at = duration.meta({ description: 'Simulated time since the start' });
const named = (description: string) => name.optional().meta({ description });

const destination = (start: boolean) => ({
  host: named('Default: the host with the best rating'),
  lun: named('An existing LUN; default: a shared volume with enough free space, or else a new LUN'),
  newLun: named('The name of a LUN that is created for the virtual machine'),
  newLunKind: oneOf(VOLUME_KINDS)
    .optional()
    .meta({ description: 'The kind of volume that the new LUN becomes; default: plain' }),
  ...pathChoice,
  highlyAvailable: z
    .boolean()
    .optional()
    .meta({ description: 'Default: like its source, if its host is a cluster node' }),
  start: z.boolean().default(start).meta({ description: 'Start the virtual machine when it is complete' }),
});

export const provisioningOrders = [
  z.strictObject({
    at,
    do: z.literal('createVm'),
    passThrough: named(
      'An unused LUN that the virtual machine boots from, instead of a blank virtual hard disk',
    ),
    name,
    source: named('A template or a virtual hard disk of the library; default: a blank disk'),
    hardwareProfile: named('Replaces the hardware of the source'),
    guestProfile: named('Replaces the application of the source'),
    guest: guest.optional(),
    app: app.optional(),
    ramMB: ramMB.optional(),
    vcpus: whole(1, LARGEST.vmCpus).optional(),
    diskMB: diskSize.optional().meta({ description: 'Size of a blank disk, MiB; default: 40960' }),
    diskType: oneOf(OWN_DISK_TYPES).optional().meta({ description: 'Type of a blank disk; default: fixed' }),
    generation: z.literal([1, 2]).optional().meta({ description: 'With a blank disk; default: 1' }),
    ...destination(true),
  }),
  z.strictObject({ at, do: z.literal('cloneVm'), vm: name, name, ...destination(false) }),
  z.strictObject({
    at,
    do: z.literal('deployVm'),
    libraryItem: name,
    name: named('Default: the name of the stored virtual machine'),
    ...destination(true),
  }),
  z.strictObject({ at, do: z.literal('createTemplate'), vm: name, name }),
  z.strictObject({ at, do: z.literal('createHardwareProfile'), name, ...hardware }),
  z.strictObject({ at, do: z.literal('createGuestProfile'), name, ...system }),
  z.strictObject({ at, do: z.literal('removeLibraryItem'), libraryItem: name }),
] as const;
