/** Threads of Node that play years. Each loads this file again, which also works where the runner is a single file. */
import './node-20.ts';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { serveYears, type Question } from '../runs/years/serve.ts';
import type { StartWorker } from '../runs/years/share-out.ts';

const TASK = 'play years';

export const inAThread: StartWorker = (receive) => {
  const worker = new Worker(new URL(import.meta.url), { workerData: TASK });
  worker.on('message', receive).on('error', (error) => receive({ error: String(error) }));
  return { send: (question) => worker.postMessage(question), close: () => void worker.terminate() };
};

if (workerData === TASK) {
  const answer = serveYears();
  parentPort!.on('message', (question: Question) => parentPort!.postMessage(answer(question)));
}
