/** Stores the agendas of all learners in IndexedDB. Local storage will not do: Moodle clears it whenever its scripts change. */
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import { mergedAgenda, type SavedAgenda } from '../../model/agenda.ts';

/** Whose the open lesson or drill is. `item` is missing if an earlier version opened it. */
export type OpenItemOwner = { agenda: string | null; item?: string; turn?: number; since: number };

type Schema = DBSchema & {
  agendas: { key: string; value: SavedAgenda };
  /** By folder, because each has its own open datacenter. */
  owners: { key: string; value: OpenItemOwner };
};

export type StoredAgendas = { agendas: readonly SavedAgenda[]; owner: OpenItemOwner | undefined };

export const ownFolder = (): string => new URL('.', document.baseURI).pathname;

/** The part of a platform's folder that names the package: see `one-file/loader/files.ts`. */
const PACKAGE = /(?<=^\/one-file\/)[^/]+\/(?=learner-)/;

export const isOnPlatform = (): boolean => PACKAGE.test(ownFolder());

/** A learner's packages share one database, so that attempts outlive the replacement of a package. */
const inDatabase = async <T>(act: (database: IDBPDatabase<Schema>) => Promise<T>): Promise<T> => {
  const database = await openDB<Schema>(`failover-lab agendas ${ownFolder().replace(PACKAGE, '')}`, 1, {
    upgrade: (empty) => {
      empty.createObjectStore('agendas', { keyPath: 'id' });
      empty.createObjectStore('owners');
    },
  });
  return act(database).finally(() => database.close());
};

export const laterOwner = (a: OpenItemOwner | undefined, b: OpenItemOwner | undefined) =>
  a && (!b || a.since > b.since) ? a : b;

export const readAgendas = (): Promise<StoredAgendas> =>
  inDatabase(async (from) => ({
    agendas: await from.getAll('agendas'),
    owner: await from.get('owners', ownFolder()),
  }));

/** Adds to what is stored, because another window may have written since. */
export const writeAgendas = ({ agendas, owner }: StoredAgendas): Promise<unknown> =>
  inDatabase((database) => {
    const transaction = database.transaction(['agendas', 'owners'], 'readwrite');
    const [all, owners] = [transaction.objectStore('agendas'), transaction.objectStore('owners')];
    const write = async () => {
      for (const agenda of agendas) await all.put(mergedAgenda(await all.get(agenda.id), agenda));
      if (owner) await owners.put(laterOwner(await owners.get(ownFolder()), owner)!, ownFolder());
    };
    return Promise.all([write(), transaction.done]);
  });

export const deleteAgenda = (id: string): Promise<void> => inDatabase((from) => from.delete('agendas', id));
