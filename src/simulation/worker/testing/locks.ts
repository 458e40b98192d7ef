import type { Locks } from '../environment.ts';

type Request = { mode: 'exclusive' | 'shared'; grant: () => void; abort: (error: Error) => void };

/** Fake Web Locks: one holder at a time, unless a request steals the lock. WebKit may not report the theft. */
export const createLocks = ({ reportsTheft = true } = {}): Locks & { release: (name: string) => void } => {
  /** The first request of each queue holds the lock. */
  const queues = new Map<string, Request[]>();
  const release = (name: string) => {
    queues.get(name)?.shift();
    queues.get(name)?.[0]?.grant();
  };
  return {
    release,
    query: async () => ({
      held: [...queues].flatMap(([name, [holder]]) => (holder ? [{ name, mode: holder.mode }] : [])),
    }),
    request: (name, { mode, steal }, held) =>
      new Promise<void>((resolve, abort) => {
        const queue = queues.get(name) ?? [];
        queues.set(name, queue);
        const done = () => {
          if (queue[0] === request) release(name);
          resolve();
        };
        const grant = () => void Promise.resolve().then(held).then(done);
        const request: Request = { mode: mode ?? 'exclusive', grant, abort: reportsTheft ? abort : () => {} };
        if (steal) queue.splice(0, 1, request)[0]?.abort(new DOMException('Stolen.', 'AbortError'));
        else queue.push(request);
        if (queue[0] === request) grant();
      }),
  };
};
