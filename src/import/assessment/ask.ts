/** Sends a question about a table to a worker. */
import { askOnce } from '../../runs/files/one-time-worker.ts';
import type { Answer, Question } from './question.ts';

/** Answers in the page if no worker can be started, as while the server is down. After `signal`, it may never answer. */
export const askAssessment = async (question: Question, signal: AbortSignal): Promise<Answer> => {
  try {
    const worker = new Worker(new URL('./assessment.worker.ts', import.meta.url), { type: 'module' });
    signal.addEventListener('abort', () => worker.terminate());
    return await askOnce<Answer>(worker, question);
  } catch {
    return (await import('./answer.ts')).answer(question);
  }
};
