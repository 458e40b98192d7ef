/** New library items. */
import type { Given } from '../../domain/records/given.ts';
import type { LibraryItem } from '../../domain/records/library.ts';

export const newLibraryItem = (given: Given<LibraryItem, 'id' | 'name' | 'kind'>): LibraryItem => ({
  id: given.id,
  name: given.name,
  kind: given.kind,
  description: given.description ?? '',
  hardware: given.hardware ?? null,
  system: given.system ?? null,
  disks: given.disks ?? [],
  filesMB: given.filesMB ?? (given.disks ?? []).reduce((sum, { usedMB }) => sum + usedMB, 0),
  options: given.options ?? null,
  ...(given.note && { note: given.note }),
});
