/** Asks a new worker one question, and ends it, because a worker releases all of its memory then. */
export const askOnce = <Answer>(worker: Worker, question: object): Promise<Answer> =>
  new Promise<Answer>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<Answer>) => resolve(data);
    worker.onerror = (event) => {
      event.preventDefault();
      reject(new Error(event.message || 'The worker ended.'));
    };
    worker.postMessage(question);
  }).finally(() => worker.terminate());
