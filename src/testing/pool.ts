/** A pool whose workers run in this thread. Importing this file provides one with all tasks as the shared pool. */
import { SUBJECTS } from '../app/workers/subjects.ts';
import { Pool, type StartWorker } from '../lib/workers/pool.ts';
import { createService, type Subjects } from '../lib/workers/service.ts';
import { provideSharedPool } from '../lib/workers/shared-pool.ts';

/** Lets the event loop turn, as a message to a worker does, also while a test has stopped the timers. */
const nextTurn = () =>
  new Promise<void>((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });

export const inThisThread =
  (subjects: Subjects): StartWorker =>
  () => {
    const service = createService(subjects);
    let queue: Promise<unknown> = Promise.resolve();
    const inOrder =
      <Args extends unknown[], Result>(method: (...args: Args) => Promise<Result>) =>
      (...args: Args): Promise<Result> => {
        const result = queue.then(nextTurn).then(() => method(...args));
        queue = result.catch(() => {});
        return result;
      };
    const { load, call, next, reset } = service;
    return {
      service: { load: inOrder(load), call: inOrder(call), next: inOrder(next), reset: inOrder(reset) },
      end: () => {},
    };
  };

export const poolInThisThread = (subjects = SUBJECTS, size = 1): Pool =>
  new Pool({ start: inThisThread(subjects), size, spare: size, aloneMs: 0 });

provideSharedPool(poolInThisThread());
