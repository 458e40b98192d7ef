/** Builds the initial library: the default items, then those of the file. */
import { GUESTS, type GuestKey } from '../../domain/machines/guests.ts';
import { laterLibrary, DEFAULT_DISK_MB, DEFAULT_LIBRARY } from '../../domain/machines/library.ts';
import { nameKey } from '../../domain/names.ts';
import type { LibraryDisk, LibraryItem, ScenarioLibraryItem } from '../../domain/records/library.ts';
import { newestVersion } from '../hardware/version.ts';
import type { World } from '../kernel/world.ts';
import { newLibraryItem } from '../records/library.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { copy } from '../kernel/copy.ts';

/** A disk with a fresh installation of a guest, unless the size of its file is given. */
export const installedDisk = (
  guest: GuestKey,
  {
    diskType: type = 'dynamic',
    diskMB: sizeMB = DEFAULT_DISK_MB,
    fileMB = GUESTS[guest].installedMB,
  }: Pick<ScenarioLibraryItem, 'diskType' | 'diskMB' | 'fileMB'>,
): LibraryDisk => ({ type, sizeMB, usedMB: type === 'fixed' ? sizeMB : Math.min(sizeMB, fileMB) });

const itemOf = (item: ScenarioLibraryItem, i: number): LibraryItem => {
  const { kind, guest, app = 'none', ramMB, vcpus = 1, highlyAvailable = true } = item;
  const { disks, options } = copy({ disks: item.disks, options: item.options });
  return newLibraryItem({
    ...item,
    id: `libraryItem:${i + 1}`,
    hardware: ramMB === undefined ? null : { ramMB, vcpus, highlyAvailable },
    system: guest && { guest, app },
    options,
    disks: disks ?? (guest && kind !== 'guestProfile' ? [installedDisk(guest, item)] : []),
    filesMB: kind === 'iso' ? item.fileMB : null,
  });
};

/** An item of the file replaces the default item with the same name. */
export const libraryOf = (own: readonly ScenarioLibraryItem[] = []): LibraryItem[] =>
  [...new Map([...DEFAULT_LIBRARY, ...own].map((item) => [nameKey(item.name), item])).values()].map(itemOf);

/**
 * Stored actions name items by id, so the items of newer versions get a separate range, which leaves all other ids
 * unchanged.
 */
const NEWER_VERSION_IDS = 9_000;

export const addLibrary = (
  world: World,
  { library: own, removedFromLibrary = [] }: Pick<Scenario, 'library' | 'removedFromLibrary'> = {},
): void => {
  const removed = new Set(removedFromLibrary).difference(new Set(own?.map(({ name }) => name)));
  const items = libraryOf(own);
  const newerItems = laterLibrary(newestVersion(world))
    .filter(({ name }) => items.every((item) => nameKey(item.name) !== nameKey(name)))
    .map((item, i) => itemOf(item, NEWER_VERSION_IDS + i));
  for (const item of [...items, ...newerItems]) if (!removed.has(item.name)) world.library[item.id] = item;
  world.nextId.libraryItem = items.length;
};
