/** A pool of Node worker threads, for the command line and scripts. */
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { expose, wrap } from 'comlink';
import nodeEndpoint from 'comlink/dist/umd/node-adapter.js';
import { Pool, type StartWorker } from '../lib/workers/pool.ts';
import { createService, type Service, type Subjects } from '../lib/workers/service.ts';

export type WithThreads = <Result>(count: number, work: (pool: Pool) => Promise<Result>) => Promise<Result>;

/**
 * Returns a function that lends `work` a pool of threads. Call this at the top level of the file `url`: each thread loads
 * that file again, and there this call starts serving. That also works in the bundled runner.
 */
export const threadsOf = (url: string, subjects: Subjects): WithThreads => {
  if (workerData === url) expose(createService(subjects), nodeEndpoint(parentPort!));
  const start: StartWorker = (onLost) => {
    const thread = new Worker(new URL(url), { workerData: url }).on('error', onLost);
    return { service: wrap<Service>(nodeEndpoint(thread)), end: () => void thread.terminate() };
  };
  return (count, work) => {
    const pool = new Pool({ start, size: count, spare: count, aloneMs: 0 });
    return work(pool).finally(() => pool.close());
  };
};
