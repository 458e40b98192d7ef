/** The factory for library item records. */
import type { RecordInput } from '../../domain/records/record-input.ts';
import type { LibraryItem } from '../../domain/records/library.ts';

export const newLibraryItem = (input: RecordInput<LibraryItem, 'id' | 'name' | 'kind'>): LibraryItem => ({
  id: input.id,
  name: input.name,
  kind: input.kind,
  description: input.description ?? '',
  hardware: input.hardware ?? null,
  system: input.system ?? null,
  disks: input.disks ?? [],
  filesMB: input.filesMB ?? (input.disks ?? []).reduce((sum, { usedMB }) => sum + usedMB, 0),
  options: input.options ?? null,
  ...(input.note && { note: input.note }),
});
