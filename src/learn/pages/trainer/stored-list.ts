/** A list in IndexedDB. Entries that the browser cannot store stay in memory until a retry succeeds. */
import { isPrivateDrill } from '../../../simulation/domain/import/real-names.ts';
import { createFileStore, type FileEntry } from '../../../simulation/replay/files/file-store.ts';

export type StoredList<T> = {
  /** The latest entry comes first. */
  list: () => Promise<(T & FileEntry)[]>;
  add: (name: string, content: T) => Promise<void>;
  /** Replaces a listed entry in one transaction, unless another window has changed or removed it since. */
  replace: (listed: T & FileEntry, name: string, content: T) => Promise<void>;
  remove: (id: number) => Promise<void>;
};

const RETRY_MS = 10_000;

/** An entry that is not stored has a negative id. */
export const isUnstored = ({ id }: FileEntry): boolean => id < 0;

let hasSeenRealNames = false;

/** True from the first drill with real names on, because results quote their drill. */
const followsRealNames = (entry: object): boolean =>
  (hasSeenRealNames ||= isPrivateDrill(Reflect.get(entry, 'file')));

export const createStoredList = <T extends object>(kind: string): StoredList<T> => {
  const fileStore = () =>
    createFileStore<T & FileEntry>(
      `failover-lab ${kind} ${new URL('.', document.baseURI).pathname}`,
      followsRealNames,
    );
  let unstored: (T & FileEntry)[] = [];
  let lastId = 0;
  /** Maps temporary ids to stored ids, because a list on screen may still use the temporary one. */
  const storedAs = new Map<number, number>();
  /** By the id of a waiting entry: the stored entry that it will replace. */
  const replaces = new Map<number, T & FileEntry>();
  let storing = Promise.resolve();
  let retry: ReturnType<typeof setTimeout> | undefined;

  /** Returns the id under which the entry is stored. */
  const write = async ({ id, ...fields }: T & FileEntry): Promise<number> => {
    const about = fields as Omit<T & FileEntry, 'id'>;
    const old = replaces.get(id);
    if (!old) return fileStore().add(about, new Blob());
    await fileStore().replace(old, about, new Blob());
    replaces.delete(id);
    return old.id;
  };

  const storeNow = async () => {
    clearTimeout(retry);
    try {
      for (const entry of unstored.toReversed()) {
        storedAs.set(entry.id, await write(entry));
        unstored = unstored.filter(({ id }) => id !== entry.id);
      }
    } catch {
      retry = setTimeout(() => void store(), RETRY_MS);
    }
  };
  /** One attempt at a time, or an entry would be stored twice. */
  const store = () => (storing = storing.then(storeNow));

  const add = (name: string, content: T, old?: T & FileEntry) => {
    unstored = [{ ...content, name, keptAt: new Date().toISOString(), id: (lastId -= 1) }, ...unstored];
    if (old) replaces.set(lastId, old);
    return store();
  };

  /** Takes an entry off the waiting list. Returns its present id, which is still negative if it was never stored. */
  const withdraw = async (listedId: number): Promise<number> => {
    await storing;
    const id = storedAs.get(listedId) ?? listedId;
    unstored = unstored.filter((one) => one.id !== id);
    return id;
  };

  return {
    list: async () => {
      await store();
      const waiting = unstored;
      const outdated = new Set(waiting.map(({ id }) => replaces.get(id)?.id));
      const stored = await fileStore()
        .list()
        .then((all) => all.filter(({ id }) => !outdated.has(id)))
        .catch(() => []);
      return [...waiting.filter(({ id }) => !stored.some((one) => one.id === storedAs.get(id))), ...stored];
    },
    add,
    replace: async (listed, name, content) => {
      const id = await withdraw(listed.id);
      return add(name, content, id >= 0 ? { ...listed, id } : replaces.get(id));
    },
    remove: async (entryToRemove) => {
      const id = await withdraw(entryToRemove);
      const storedId = replaces.get(id)?.id ?? id;
      if (storedId >= 0) await fileStore().remove(storedId);
    },
  };
};
