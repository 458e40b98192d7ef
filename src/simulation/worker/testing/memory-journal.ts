import type { Checkpoint, RunRecord, StoredEntry } from '../../replay/timeline/timeline.ts';
import type { Tree } from '../../replay/timeline/tree.ts';
import type { ClockMark, Journal } from '../persistence/journal.ts';
import { MAX_CHECKPOINTS, LEASE_MS, NotTheOwner } from '../persistence/journal.ts';

type Disk = {
  record: RunRecord | null;
  mark: ClockMark | null;
  entries: StoredEntry[];
  tree?: Tree;
  /** Newest last. */
  checkpoints: Checkpoint[];
};

/** An in-memory disk that outlives workers. Each worker gets its own journal on it. */
export const createMemoryDisk = (now: () => number = () => 0) => {
  let disk: Disk = { record: null, mark: null, entries: [], checkpoints: [] };
  let owner: { id: number; at: number } | null = null;
  let workers = 0;
  let broken: Error | null = null;
  let gate: Promise<void> = Promise.resolve();
  const log: string[] = [];

  const journal = (): Journal => {
    workers += 1;
    const id = workers;
    let isOwner = false;
    const write = async (what: string, change: () => void) => {
      await gate;
      if (broken) throw broken;
      if (owner?.id !== id) throw new NotTheOwner('Another worker owns the disk.');
      owner.at = now();
      change();
      log.push(what);
    };
    return {
      claim: async (force) => {
        const isOver = owner === null || now() - owner.at > LEASE_MS;
        const isFree = force || owner?.id === id || (isOver && !isOwner);
        if (isFree) owner = { id, at: now() };
        isOwner = isFree;
        return isFree;
      },
      release: () => write('release', () => void (owner = { id, at: Number.NEGATIVE_INFINITY })),
      load: async () => {
        const { record } = disk;
        if (!record) return disk.entries.length > 0 ? 'damaged' : null;
        return structuredClone({ ...disk, record, checkpoints: disk.checkpoints.toReversed() });
      },
      contents: async () => structuredClone(disk),
      replace: ({ record, entries, tree, checkpoint, mark }) =>
        write('replace', () => {
          disk = structuredClone({
            record,
            mark,
            tree,
            entries: [...entries],
            checkpoints: checkpoint ? [checkpoint] : [],
          });
        }),
      append: (entry) =>
        write(`append ${entry.entry.name}`, () => void disk.entries.push(structuredClone(entry))),
      checkpoint: (checkpoint) =>
        write('checkpoint', () => {
          disk.checkpoints = [...disk.checkpoints, structuredClone(checkpoint)].slice(-MAX_CHECKPOINTS);
        }),
      tree: (tree) => write('tree', () => void (disk.tree = structuredClone(tree))),
      record: (record) => write('record', () => void (disk.record = structuredClone(record))),
      mark: (mark) => write('mark', () => void (disk.mark = { ...mark })),
    };
  };

  return {
    journal,
    log,
    /** Keeps writes from finishing until the returned function is called. */
    hold: () => {
      const { promise, resolve } = Promise.withResolvers<void>();
      gate = promise;
      return resolve;
    },
    break: (error = new Error('the disk is broken')) => {
      broken = error;
    },
    fix: () => {
      broken = null;
    },
    /** Edits the stored data that the next worker will find. */
    edit: (change: (stored: Disk) => void) => change(disk),
    stored: () => disk,
  };
};
export type MemoryDisk = ReturnType<typeof createMemoryDisk>;
