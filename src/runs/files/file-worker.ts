/** Sends questions about files to a worker. */
import type { FileAnswers, FileQuestion } from './answer.ts';
import { askOnce } from './one-time-worker.ts';

type AnswerTo<Q extends FileQuestion> = FileAnswers[Q['type']];

/** Asks a worker, or answers in the page if no worker can be started, for example while the server is down. */
export const askFiles = async <Q extends FileQuestion>(question: Q): Promise<AnswerTo<Q>> => {
  try {
    const worker = new Worker(new URL('./files.worker.ts', import.meta.url), { type: 'module' });
    return await askOnce<AnswerTo<Q>>(worker, question);
  } catch {
    const { answer } = await import('./answer.ts');
    // The type of the answer depends on the type of the question, which the compiler cannot infer.
    return (await answer(question)) as AnswerTo<Q>;
  }
};
