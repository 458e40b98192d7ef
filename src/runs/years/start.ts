/** Plays years for a window. */
import type { PlayYears } from '../../domain/years/outlook.ts';
import type { Answer } from './serve.ts';
import { inThisThread, playYearsWith, type StartWorker } from './share-out.ts';

const NO_WORKER = 'No worker could be started.';

const inAWorker: StartWorker = (receive) => {
  const worker = new Worker(new URL('./years.worker.ts', import.meta.url), { type: 'module' });
  worker.onmessage = ({ data }: MessageEvent<Answer>) => receive(data);
  worker.onerror = () => receive({ error: NO_WORKER });
  return { send: (question) => worker.postMessage(question), close: () => worker.terminate() };
};

const inThePage = playYearsWith(
  inThisThread(async () => (await import('./serve.ts')).serveYears()),
  1,
);

/** Uses all processors, or the page itself if no worker can be started, as when the server is gone. */
export const playYears: PlayYears = (job, watch) =>
  typeof Worker === 'undefined'
    ? inThePage(job, watch)
    : playYearsWith(inAWorker, navigator.hardwareConcurrency || 1)(job, watch).catch((error: Error) =>
        error.message === NO_WORKER ? inThePage(job, watch) : Promise.reject(error),
      );
