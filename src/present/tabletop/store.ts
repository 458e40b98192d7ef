/** Stores tabletop exercises in the browser. Names and notes are private, so a local file waits for the user's consent. */
import { createFileStore, type FileEntry } from '../../simulation/replay/files/file-store.ts';
import { TABLETOP_FORMAT, type Tabletop } from './model/tabletop.ts';

export type StoredTabletop = Tabletop & FileEntry;

const entries = () =>
  createFileStore<StoredTabletop>(
    `failover-lab tabletops ${new URL('.', document.baseURI).pathname}`,
    () => true,
  );

/** The latest first. Those of a later version are left alone. */
export const storedTabletops = async (): Promise<StoredTabletop[]> =>
  (await entries().list()).filter(({ format }) => format === TABLETOP_FORMAT);

export const fileOfTabletop = async (id: number): Promise<string | undefined> =>
  (await entries().fileOf(id))?.text();

export const removeTabletop = (id: number): Promise<void> => entries().remove(id);

/** Returns the function that stores one exercise, and resolves to the id of its entry. */
export const tabletopWriter = (file: string, listed: StoredTabletop | null) => {
  let stored = listed;
  let latest: Tabletop | null = null;
  let queue = Promise.resolve(listed?.id ?? null);
  const write = async () => {
    // Of the changes that arrive during a write, only the last is written.
    if (latest === null) return stored?.id ?? null;
    const { id: _, ...entry } = { id: 0, ...latest, keptAt: new Date().toISOString() };
    const store = entries();
    const content = new Blob([file]);
    latest = null;
    // If another window has changed the entry meanwhile, both versions stay.
    const id =
      stored && (await store.replace(stored, entry, content)) ? stored.id : await store.add(entry, content);
    stored = { ...entry, id };
    return id;
  };
  return (tabletop: Tabletop): Promise<number | null> => {
    latest = tabletop;
    return (queue = queue.then(write, write));
  };
};
