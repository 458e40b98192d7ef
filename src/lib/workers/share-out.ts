/** Distributes the pieces of one job over the workers of a pool. */
import type { Watch } from '../watch.ts';
import { untilAborted, type RunTask, type Pool, type Tasks } from './pool.ts';

/** Asks for a part of the job, and records the answer. A piece that a pause interrupts is run again. */
export type Piece<T extends Tasks> = (ask: RunTask<T>) => Promise<void>;

type SharedJob<T extends Tasks> = {
  subject: string;
  /** Runs in each worker before its first piece. */
  open?: Piece<T>;
  /** Returns undefined if no piece is ready. Finishing one may make others ready. */
  next: () => Piece<T> | undefined;
  /** How many pieces a worker has queued, so that it does not idle while this thread is busy. */
  ahead?: number;
  maxWorkers?: number;
};

/** Works until the job is complete, which resolves to true, or until `signal` aborts. */
const work = <T extends Tasks>(
  pool: Pool,
  { subject, open, next, ahead = 1, maxWorkers = Infinity }: SharedJob<T>,
  unfinished: Set<Piece<T>>,
  signal: AbortSignal,
) =>
  new Promise<boolean>((resolve, reject) => {
    if (signal.aborted) return resolve(false);
    const interrupted = [...unfinished];
    /** A worker is listed once for each further piece that it can take. */
    const free: RunTask<T>[] = [];
    const handOut = () => {
      while (free.length > 0 && !signal.aborted) {
        const piece = interrupted.shift() ?? next();
        if (!piece) return unfinished.size === 0 && resolve(true);
        run(piece, free.shift()!).catch(reject);
      }
    };
    const run = async (piece: Piece<T>, ask: RunTask<T>) => {
      unfinished.add(piece);
      await piece(ask);
      unfinished.delete(piece);
      free.push(ask);
      handOut();
    };
    const join = async () => {
      const ask = pool.open<T>(subject, signal);
      await open?.(ask);
      free.push(...Array.from({ length: ahead }, () => ask));
      handOut();
    };
    const { size, aloneMs } = pool.options;
    const timer = setTimeout(() => {
      for (let joined = 1; joined < Math.min(size, maxWorkers); joined += 1) join().catch(reject);
    }, aloneMs);
    signal.addEventListener('abort', () => {
      clearTimeout(timer);
      resolve(false);
    });
    join().catch(reject);
  });

/**
 * Resolves when the job is complete or canceled, and rejects with its first failure. While it is paused, it holds no
 * worker.
 */
export const shareOut = <T extends Tasks>(pool: Pool, job: SharedJob<T>, watch: Watch = {}): Promise<void> =>
  untilAborted([watch.signal], async (signal) => {
    const unfinished = new Set<Piece<T>>();
    const canceled = new Promise<undefined>((resolve) =>
      signal.addEventListener('abort', () => resolve(undefined)),
    );
    for (let isComplete = false; !isComplete && !signal.aborted;) {
      const seen = await Promise.race([watch.whenSeen?.(), canceled]);
      isComplete = await untilAborted([signal, seen], (until) => work(pool, job, unfinished, until));
    }
  });

/** Runs one piece for each item. An item is taken only when a worker is free. */
export const forEachIn = <T extends Tasks, Item>(
  pool: Pool,
  subject: string,
  items: Iterable<Item>,
  each: (ask: RunTask<T>, item: Item) => Promise<void>,
): Promise<void> => {
  const waiting = items[Symbol.iterator]();
  const next = (): Piece<T> | undefined => {
    const { done, value } = waiting.next() as IteratorResult<Item, undefined>;
    return done ? undefined : (ask) => each(ask, value);
  };
  return shareOut(pool, { subject, next });
};
