/** The response schema of library items. */
import { labeled } from '../../simulation/domain/actions/field.ts';
import { APP_LABELS, GUEST_LABELS } from '../../simulation/domain/actions/provisioning.ts';
import { LIBRARY_KINDS } from '../../simulation/domain/machines/library.ts';
import type { LibraryItem, LibraryKind } from '../../simulation/domain/records/library.ts';
import { fieldSchemasOf } from './fields.ts';
import { libraryItemId } from './ids.ts';
import { entitySchema, z } from './schema.ts';
import { ownDiskType } from './virtual-machine.ts';

const system = fieldSchemasOf({ guest: labeled(GUEST_LABELS), app: labeled(APP_LABELS) });

export const libraryItemSchema = entitySchema<LibraryItem>()({
  id: libraryItemId,
  name: z.string(),
  kind: z.enum(Object.keys(LIBRARY_KINDS) as LibraryKind[]),
  description: z.string(),
  hardware: z
    .object({ ramMB: z.int(), vcpus: z.int(), highlyAvailable: z.boolean() })
    .nullable()
    .meta({ description: 'Of templates, hardware profiles and stored virtual machines' }),
  system: z
    .object(system)
    .nullable()
    .meta({ description: 'Operating system and application; null: a hardware profile or an ISO image' }),
  disks: z
    .array(z.object({ type: ownDiskType, sizeMB: z.int(), usedMB: z.number() }))
    .meta({ description: 'The system disk first; usedMB is the size of the file' }),
  filesMB: z.number().meta({ description: 'Size of all its files, MiB' }),
}).meta({ id: 'LibraryItem' });
