/** Writes the changes of the library into a file. An item never changes, so only additions and removals count. */
import { DEFAULT_LIBRARY, laterLibrary } from '../../domain/machines/library.ts';
import type { LibraryItem, ScenarioLibraryItem } from '../../domain/records/library.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { newestVersion } from '../../engine/hardware/version.ts';
import { same } from '../../../lib/same.ts';
import { recordIn, type Source } from './read/source.ts';

const readItem = (item: LibraryItem): ScenarioLibraryItem => {
  const { name, kind, description, hardware, system, disks, options, filesMB } = item;
  return structuredClone({
    name,
    kind,
    description,
    ...(kind !== 'disk' && hardware),
    ...system,
    ...(disks.length > 0 && { disks }),
    ...(options && { options }),
    ...(kind === 'iso' && { fileMB: filesMB }),
  });
};

export const withLibrary = (file: Scenario, { world, first }: Source): Scenario => {
  const { library = [], removedFromLibrary = [], ...rest } = file;
  const written = new Map(library.map((item) => [item.name, item]));
  const defaults = new Set(
    [...DEFAULT_LIBRARY, ...laterLibrary(newestVersion(world))].map(({ name }) => name),
  );
  const own = Object.values(world.library).flatMap((item) => {
    if (recordIn(first.library, item.id)?.name !== item.name) return readItem(item);
    // After an upgrade, the default items of the older version are the datacenter's own.
    return written.get(item.name) ?? (defaults.has(item.name) ? [] : readItem(item));
  });
  const present = new Set(Object.values(world.library).map(({ name }) => name));
  const inDrives = new Set(Object.values(world.vms).map(({ dvd }) => dvd?.iso));
  const gone = Object.values(first.library).flatMap(({ name }) =>
    (defaults.has(name) || inDrives.has(name)) && !present.has(name) ? name : [],
  );
  if (gone.length === 0 && own.length === library.length && own.every((it) => same(it, written.get(it.name))))
    return file;
  const removed = [...removedFromLibrary, ...gone];
  return { ...rest, library: own, ...(removed.length > 0 && { removedFromLibrary: removed }) };
};
