/** The pool that all subjects of a window use. The app provides it, because only the app knows all tasks. */
import type { RunTask, Pool, Tasks } from './pool.ts';

let shared: Pool;

export const provideSharedPool = (pool: Pool): void => void (shared = pool);

export const sharedPool = (): Pool => shared;

/** Returns the function that runs the tasks of a subject, which `app/workers/subjects.ts` lists. */
export const asking =
  <T extends Tasks>(subject: string): RunTask<T> =>
  (task, args, watch) =>
    shared.asking<T>(subject)(task, args, watch);
