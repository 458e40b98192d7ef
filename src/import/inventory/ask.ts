/** Sends a question about an import to a worker. */
import { askOnce } from '../../runs/files/one-time-worker.ts';
import type { ImportAnswer, ImportQuestion } from './answer.ts';

/** Answers in the page if no worker can be started, as while the server is down. After `signal`, it may never answer. */
export const askImport = async (question: ImportQuestion, signal?: AbortSignal): Promise<ImportAnswer> => {
  try {
    const worker = new Worker(new URL('./import.worker.ts', import.meta.url), { type: 'module' });
    signal?.addEventListener('abort', () => worker.terminate());
    return await askOnce<ImportAnswer>(worker, question);
  } catch {
    return (await import('./answer.ts')).answer(question);
  }
};
