/** Sends questions about files to a worker. */
import type { FileAnswers, FileQuestion } from './answer.ts';

type AnswerTo<Q extends FileQuestion> = FileAnswers[Q['type']];

/** Starts a worker for each file, because a worker releases all of its memory when it ends. */
const besideThePage = <Q extends FileQuestion>(question: Q): Promise<AnswerTo<Q>> =>
  new Promise((resolve, reject) => {
    const worker = new Worker(new URL('./files.worker.ts', import.meta.url), { type: 'module' });
    const end = (act: () => void) => {
      worker.terminate();
      act();
    };
    worker.onmessage = ({ data }: MessageEvent<AnswerTo<Q>>) => end(() => resolve(data));
    worker.onerror = (event) => {
      event.preventDefault();
      end(() => reject(new Error(event.message || 'The worker ended.')));
    };
    worker.postMessage(question);
  });

/** Asks a worker, or answers in the page if no worker can be started, for example while the server is down. */
export const askFiles = async <Q extends FileQuestion>(question: Q): Promise<AnswerTo<Q>> => {
  try {
    return await besideThePage(question);
  } catch {
    const { answer } = await import('./answer.ts');
    // The type of the answer depends on the type of the question, which the compiler cannot infer.
    return (await answer(question)) as AnswerTo<Q>;
  }
};
