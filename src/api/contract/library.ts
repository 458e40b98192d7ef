/** Library items, as the API shows them. */
import { APPS, GUESTS } from '../../domain/machines/guests.ts';
import { LIBRARY_KINDS } from '../../domain/machines/library.ts';
import type { LibraryItem, LibraryKind } from '../../domain/records/library.ts';
import { libraryItemId } from './ids.ts';
import { shows, z } from './schema.ts';
import { ownDiskType } from './virtual-machine.ts';

const labelled = <K extends string>(table: Record<K, { label: string }>) => {
  const keys = Object.keys(table) as K[];
  return z.enum(keys).meta({ 'x-words': Object.fromEntries(keys.map((key) => [key, table[key].label])) });
};

export const guestKey = labelled(GUESTS);
export const appKey = labelled(APPS);

export const libraryItemSchema = shows<LibraryItem>()({
  id: libraryItemId,
  name: z.string(),
  kind: z.enum(Object.keys(LIBRARY_KINDS) as LibraryKind[]),
  description: z.string(),
  hardware: z
    .object({ ramMB: z.int(), vcpus: z.int(), highlyAvailable: z.boolean() })
    .nullable()
    .meta({ description: 'Of templates, hardware profiles and stored virtual machines' }),
  system: z
    .object({ guest: guestKey, app: appKey })
    .nullable()
    .meta({ description: 'Operating system and application; null: a hardware profile or an ISO image' }),
  disks: z
    .array(z.object({ type: ownDiskType, sizeMB: z.int(), usedMB: z.number() }))
    .meta({ description: 'The system disk first; usedMB is the size of the file' }),
  filesMB: z.number().meta({ description: 'Size of all its files, MiB' }),
}).meta({ id: 'LibraryItem' });
