/** Implements the journal in IndexedDB. Each function opens the database if needed, so that a lost connection recovers. */
import { makingSpace } from '../../../lib/browser/disk-space.ts';
import type { Checkpoint, RunRecord, StoredEntry } from '../../replay/timeline/timeline.ts';
import type { ClockMark, Journal, FullRecord } from './journal.ts';
import { MAX_CHECKPOINTS, LEASE_MS, LONG_LEASE_MS, NotTheOwner } from './journal.ts';
import { completed, oneAtATime, openDatabase, readStores } from './database.ts';
import { putTree, treeIn } from './idb-tree.ts';

const STORES = ['run', 'entries', 'checkpoints'];
type Owner = { id: string; at: number };

type Options = {
  /** A function, because merely accessing `indexedDB` throws where site data is blocked. */
  factory: () => IDBFactory;
  name: string;
  /** Identifies this worker. */
  id: string;
  /** Real time, from a clock that all workers on a computer share. */
  now: () => number;
};

const isRecord = (value: unknown): value is RunRecord =>
  typeof value === 'object' && value !== null && 'scenario' in value && 'run' in value;

const isEntry = (value: unknown): value is StoredEntry =>
  typeof value === 'object' && value !== null && 'index' in value && 'entry' in value;

/** Parses a stored checkpoint. Version 11 stored its `state` as `world`. */
const checkpointOf = (value: unknown): Checkpoint[] => {
  if (typeof value !== 'object' || value === null || !('entries' in value)) return [];
  const {
    world,
    state = world,
    ...rest
  } = value as Omit<Checkpoint, 'state'> & {
    [K in 'state' | 'world']?: Checkpoint['state'];
  };
  return state === undefined ? [] : [{ ...rest, state }];
};

/** Nothing can be opened without the record, so it is stored twice. */
const RECORD_KEYS = ['record', 'copy'];
const putRecord = (store: IDBObjectStore, record: RunRecord) => {
  for (const key of RECORD_KEYS) store.put(record, key);
};

const trimToNewest = (store: IDBObjectStore) => {
  const keys = store.getAllKeys();
  keys.onsuccess = () => {
    for (const key of keys.result.slice(0, -MAX_CHECKPOINTS)) store.delete(key);
  };
};

type Stores = (name: string) => IDBObjectStore;

export const createJournal = ({ factory, name, id, now }: Options): Journal => {
  let open: Promise<IDBDatabase> | null = null;
  let isOwner = false;
  /** A lock has made this worker the owner, whether or not that could be stored. */
  let hasLock = false;
  /** The current owner's entry when this worker first saw it, to detect whether that owner renews its claim. */
  let firstSeen: Owner | undefined;

  const forget = () => {
    open = null;
  };
  /** Only the owner may upgrade the database layout, because older versions cannot use it afterward. */
  const database = (toWrite: boolean) => {
    open ??= openDatabase(factory, name, toWrite, forget).catch((error: unknown) => {
      forget();
      throw error;
    });
    return open;
  };

  /**
   * Runs a write transaction. `decide` gets the stored owner, and returns the time to record for this worker's claim, or
   * null if it may not own the database.
   */
  const transactOnce = async (
    durability: IDBTransactionDurability,
    decide: (owner: Owner | undefined, stores: Stores) => number | null,
  ): Promise<boolean> => {
    const transaction = (await database(true)).transaction(STORES, 'readwrite', { durability });
    const stores: Stores = (store) => transaction.objectStore(store);
    let at: number | null = null;
    const owner = stores('run').get('owner') as IDBRequest<Owner | undefined>;
    owner.onsuccess = () => {
      at = decide(owner.result, stores);
      if (at !== null) stores('run').put({ id, at } satisfies Owner, 'owner');
    };
    await completed(transaction);
    return at !== null;
  };

  const transact: typeof transactOnce = (...args) => makingSpace(() => transactOnce(...args));

  const claim = async (force: boolean): Promise<boolean> => {
    hasLock ||= force;
    if (!isOwner) {
      // Closes a reader's connection, which may have an older layout.
      void open?.then((db) => db.close());
      forget();
    }
    isOwner = await transact('relaxed', (owner) => {
      if (firstSeen?.id !== owner?.id) firstSeen = owner;
      const leaseMs = firstSeen?.at === owner?.at ? LEASE_MS : LONG_LEASE_MS;
      const isOver = owner === undefined || now() - owner.at > leaseMs;
      // A replaced worker's claim fails even if the other worker is gone, because it must first read what that one stored.
      const isReplaced = isOwner && owner !== undefined && owner.id !== id;
      if (isReplaced && !force) hasLock = false;
      return force || owner?.id === id || (isOver && !isReplaced) ? now() : null;
    });
    return isOwner;
  };

  const write = async (
    durability: IDBTransactionDurability,
    change: (stores: Stores) => void,
    heardAt = now(),
  ) => {
    // Claims again: the disk was full at the first claim, or the database has been deleted since.
    if (hasLock && !isOwner) await claim(true);
    const isMine = await transact(durability, (owner, stores) => {
      // Another worker has stolen the lock, and its data are newer than this worker's.
      if (isOwner && owner !== undefined && owner.id !== id) hasLock = false;
      if (owner?.id !== id) return null;
      change(stores);
      return heardAt;
    });
    if (isMine) return;
    if (hasLock) isOwner = false;
    throw new NotTheOwner();
  };

  // Calls run in the order in which they were made, so no checkpoint reaches the disk before its entries.
  return oneAtATime<Journal>({
    claim,
    release: () => write('relaxed', () => {}, 0),
    load: async () => {
      const [run, entries, checkpoints] = await readStores(await database(isOwner), STORES);
      const [record] = RECORD_KEYS.map((key) => run.get(key)).filter(isRecord);
      if (!record) return entries.size + checkpoints.size === 0 ? null : 'damaged';
      return {
        record,
        tree: treeIn(run),
        mark: (run.get('mark') as ClockMark | undefined) ?? null,
        entries: [...entries.values()].filter(isEntry),
        checkpoints: [...checkpoints.values()].flatMap(checkpointOf).toReversed(),
      };
    },
    contents: async () => {
      const stores = await readStores(await database(isOwner), STORES);
      return Object.fromEntries(stores.map((values, i) => [STORES[i], [...values]]));
    },
    replace: ({ record, entries, tree, checkpoint, mark }: FullRecord) =>
      write('strict', (stores) => {
        for (const store of STORES) stores(store).clear();
        putRecord(stores('run'), record);
        if (tree) putTree(stores('run'), tree);
        if (mark) stores('run').put(mark, 'mark');
        for (const entry of entries) stores('entries').put(entry);
        if (checkpoint) stores('checkpoints').put(checkpoint);
      }),
    append: (entry) => write('strict', (stores) => void stores('entries').put(entry)),
    checkpoint: (checkpoint) =>
      write('strict', (stores) => {
        stores('checkpoints').put(checkpoint);
        trimToNewest(stores('checkpoints'));
      }),
    tree: (tree) => write('strict', (stores) => putTree(stores('run'), tree)),
    record: (record) => write('strict', (stores) => putRecord(stores('run'), record)),
    // Relaxed durability: losing the last second of the clock is acceptable, unlike losing entries.
    mark: (mark) => write('relaxed', (stores) => void stores('run').put(mark, 'mark')),
  });
};
