/** Gives work out to worker threads, and hears what they answer, one answer for each. Work is taken when a thread is free. */
import { Worker } from 'node:worker_threads';

export const shareOut = async <Work, Answer>(
  file: URL,
  todo: Iterable<Work>,
  workers: number,
  hear: (answer: Answer, work: Work) => void,
): Promise<void> => {
  const waiting = todo[Symbol.iterator]();
  const take = () =>
    new Promise<void>((resolve, reject) => {
      const { done, value: first } = waiting.next() as IteratorResult<Work, undefined>;
      if (done) return resolve();
      const worker = new Worker(file);
      let mine = first;
      const next = () => {
        const work = waiting.next();
        if (work.done) void worker.terminate().then(() => resolve());
        else worker.postMessage((mine = work.value));
      };
      worker.on('message', (answer: Answer) => {
        hear(answer, mine);
        next();
      });
      worker.on('error', reject);
      worker.postMessage(mine);
    });
  await Promise.all(Array.from({ length: workers }, take));
};
