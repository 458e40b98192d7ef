/** Runs workers as Node worker threads. */
import { parentPort, Worker, workerData } from 'node:worker_threads';
import type { StartWorker } from '../lib/workers/workers.ts';

/**
 * Returns a function that starts a worker thread. Call this at the top level of the file `url`: each thread loads that
 * file again, and there this call starts serving. That also works if the runner is a single file.
 */
export const threadStarterFor = <Question, Answer>(
  task: string,
  url: string,
  serve: () => (question: Question) => Answer,
): StartWorker<Question, Answer> => {
  if (workerData === task) {
    const answer = serve();
    parentPort!.on('message', (question: Question) => parentPort!.postMessage(answer(question)));
  }
  return (receive) => {
    const worker = new Worker(new URL(url), { workerData: task });
    worker.on('message', receive).on('error', (error) => receive({ error: String(error) }));
    return { send: (question) => worker.postMessage(question), close: () => void worker.terminate() };
  };
};
