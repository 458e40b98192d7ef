/** Lets a file store keep entries in memory while the user has not agreed to store them: see `HeldWrites`. */
import type { HeldWrites } from '../../../lib/browser/held-writes.ts';
import type { FileEntry, FileStore } from './file-store.ts';

type HeldEntry<E> = { about: E; file: Blob };

type Options<E> = {
  name: string;
  writes: HeldWrites;
  /** Stores an entry under the id that it has. */
  put: (about: E, file: Blob) => Promise<unknown>;
  hasRealNames: (about: Omit<E, 'id'>) => boolean;
};

/** By the name of the store, because several objects may stand for one store. */
const heldEntries = new Map<string, Map<number, HeldEntry<FileEntry>>>();

/** An entry keeps its id when it is stored, so the id must be above all that the database has given out. */
let lastId = Date.now();

export const latestFirst = (a: FileEntry, b: FileEntry): number =>
  a.keptAt === b.keptAt ? b.id - a.id : a.keptAt < b.keptAt ? 1 : -1;

export const withHeldFiles = <E extends FileEntry>(
  stored: FileStore<E>,
  { name, writes, put, hasRealNames }: Options<E>,
): FileStore<E> => {
  if (!heldEntries.has(name)) heldEntries.set(name, new Map());
  const held = heldEntries.get(name) as Map<number, HeldEntry<E>>;
  const hold = (id: number, about: Omit<E, 'id'>, file: Blob): number => {
    const entry = { about: { ...about, id } as E, file };
    held.set(id, entry);
    writes.hold(`${name} ${id}`, async () => {
      await put(entry.about, file);
      if (held.get(id) === entry) held.delete(id);
    });
    return id;
  };
  return {
    list: async () => {
      const inMemory = [...held.values()].map(({ about }) => about);
      const others = (await stored.list()).filter(({ id }) => !inMemory.some((one) => one.id === id));
      return [...inMemory, ...others].toSorted(latestFirst);
    },
    add: async (about, file) =>
      writes.mustHold(hasRealNames(about)) ? hold((lastId += 1), about, file) : stored.add(about, file),
    replace: async (listed, about, file) => {
      if (!held.has(listed.id) && !writes.mustHold(hasRealNames(about)))
        return stored.replace(listed, about, file);
      hold(listed.id, about, file);
      return true;
    },
    fileOf: async (id) => held.get(id)?.file ?? stored.fileOf(id),
    rename: async (id, to) => {
      const entry = held.get(id);
      if (entry) hold(id, { ...entry.about, name: to }, entry.file);
      else await stored.rename(id, to);
    },
    remove: (id) => {
      held.delete(id);
      writes.hold(`${name} ${id}`, null);
      return stored.remove(id);
    },
  };
};
