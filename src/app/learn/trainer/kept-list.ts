/** A list in IndexedDB. Entries that the browser cannot store last as long as the page. */
import { createShelf, type Entry } from '../../../runs/files/shelf.ts';

export type KeptList<T> = {
  /** The latest entry comes first. */
  list: () => Promise<(T & Entry)[]>;
  add: (name: string, content: T) => Promise<void>;
  remove: (id: number) => Promise<void>;
};

/** An entry that is not stored has a negative id. */
export const isUnstored = ({ id }: Entry): boolean => id < 0;

export const createKeptList = <T extends object>(kind: string): KeptList<T> => {
  const shelf = () =>
    createShelf<T & Entry>(`failover-lab ${kind} ${new URL('.', document.baseURI).pathname}`);
  let unstored: (T & Entry)[] = [];
  let lastId = 0;
  return {
    list: async () => [
      ...unstored,
      ...(await shelf()
        .list()
        .catch(() => [])),
    ],
    add: async (name, content) => {
      const about = { ...content, name, keptAt: new Date().toISOString() };
      await shelf()
        .add(about as Omit<T & Entry, 'id'>, new Blob())
        .catch(() => unstored.unshift({ ...about, id: (lastId -= 1) }));
    },
    remove: async (id) => {
      unstored = unstored.filter((one) => one.id !== id);
      if (id >= 0) await shelf().remove(id);
    },
  };
};
