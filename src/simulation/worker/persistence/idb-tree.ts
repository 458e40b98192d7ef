/** Stores the branches in IndexedDB. The text of each snapshot has its own key, so that it is written only once. */
import type { Snapshot, Tree } from '../../replay/timeline/tree.ts';

const SNAPSHOT = 'snapshot ';
/** Stored twice, because all other branches would be lost with it. */
const TREE_KEYS = ['tree', 'tree copy'];

const withSnapshots = (tree: Tree, change: (snapshot: Snapshot) => Snapshot | []): Tree => ({
  ...tree,
  branches: tree.branches.map((branch) => ({ ...branch, snapshots: branch.snapshots.flatMap(change) })),
});

export const putTree = (store: IDBObjectStore, tree: Tree): void => {
  const texts = new Map<IDBValidKey, string>();
  const bare = withSnapshots(tree, (snapshot) => {
    texts.set(SNAPSHOT + snapshot.key, snapshot.text);
    return { ...snapshot, text: '' };
  });
  for (const key of TREE_KEYS) store.put(bare, key);
  const keys = store.getAllKeys();
  keys.onsuccess = () => {
    for (const key of keys.result)
      if (typeof key === 'string' && key.startsWith(SNAPSHOT) && !texts.delete(key)) store.delete(key);
    for (const [key, text] of texts) store.put(text, key);
  };
};

const isTree = (value: unknown): value is Tree => {
  const branches: Tree['branches'] | undefined = (value as Tree | undefined)?.branches;
  return (
    Array.isArray(branches) &&
    branches.every((one) => Array.isArray(one?.snapshots)) &&
    branches.some(({ parked }) => parked === null)
  );
};

/** Returns the tree among the values of a store, without the snapshots that were lost. */
export const treeIn = (values: ReadonlyMap<IDBValidKey, unknown>): Tree | undefined => {
  const tree = TREE_KEYS.map((key) => values.get(key)).find(isTree);
  return (
    tree &&
    withSnapshots(tree, (snapshot) => {
      const text = values.get(SNAPSHOT + snapshot.key);
      return typeof text === 'string' ? { ...snapshot, text } : [];
    })
  );
};
