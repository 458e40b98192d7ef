/** A pool whose workers run in this thread. Importing this file provides one with all tasks as the shared pool. */
import { SUBJECTS } from '../app/workers/subjects.ts';
import { Pool, type StartWorker } from '../lib/workers/pool.ts';
import { createService, type Service, type Subjects } from '../lib/workers/service.ts';
import { provideSharedPool } from '../lib/workers/shared-pool.ts';

/**
 * Frames refer to live records of an engine, so they are cloned like a worker's messages. Other results may hold a `Blob` of
 * happy-dom, which cannot be cloned.
 */
const WITH_FRAMES = ['whatIf', 'watch', 'watchTable'];

export const inThisThread =
  (subjects: Subjects): StartWorker =>
  () => {
    const service = createService(subjects);
    let queue: Promise<unknown> = Promise.resolve();
    const inOrder =
      <Args extends unknown[], Result>(method: (...args: Args) => Promise<Result>) =>
      (...args: Args): Promise<Result> => {
        const result = queue.then(() => method(...args));
        queue = result.catch(() => {});
        return result;
      };
    const call: Service['call'] = async (asked) => {
      const step = await service.call(asked);
      return WITH_FRAMES.includes(asked.subject) ? structuredClone(step) : step;
    };
    const next: Service['next'] = async (id) => {
      // Lets the page draw the previous step.
      await new Promise((resolve) => setTimeout(resolve));
      return structuredClone(await service.next(id));
    };
    return {
      service: {
        load: inOrder(service.load),
        call: inOrder(call),
        next: inOrder(next),
        reset: inOrder(service.reset),
      },
      end: () => {},
    };
  };

export const poolInThisThread = (subjects = SUBJECTS, size = 1): Pool =>
  new Pool({ start: inThisThread(subjects), size, spare: size, aloneMs: 0 });

provideSharedPool(poolInThisThread());
