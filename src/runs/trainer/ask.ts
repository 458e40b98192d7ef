import { askOnce } from '../files/one-time-worker.ts';
import type { Jobs } from './answer.ts';

type AnswerTo<Job extends keyof Jobs> = Awaited<ReturnType<Jobs[Job]>>;

/** Has a job done by a worker, or in the page if no worker can be started. */
export const askTrainer = async <Job extends keyof Jobs>(
  job: Job,
  ...args: Parameters<Jobs[Job]>
): Promise<AnswerTo<Job>> => {
  const question = { job, args };
  try {
    const worker = new Worker(new URL('./trainer.worker.ts', import.meta.url), { type: 'module' });
    return await askOnce<AnswerTo<Job>>(worker, question);
  } catch {
    return (await (await import('./answer.ts')).answer(question)) as AnswerTo<Job>;
  }
};
