/** Workers that play copies of a datacenter, wherever they run. */

export type Failure = { error: string };

/** Starts a worker, which answers its questions in order, and never during `send`. */
export type StartWorker<Question, Answer> = (receive: (answer: Answer | Failure) => void) => {
  send: (question: Question) => void;
  close: () => void;
};

/** A worker in the caller's own thread, which lets other work in between two questions. */
export const inThisThread =
  <Question, Answer>(serving: () => Promise<(question: Question) => Answer>): StartWorker<Question, Answer> =>
  (receive) => {
    let isClosed = false;
    let queue = serving();
    const send = (question: Question) => {
      queue = queue.then(async (answer) => {
        await new Promise((resolve) => setTimeout(resolve));
        if (!isClosed) receive(answer(question));
        return answer;
      });
      queue.catch((error: unknown) => receive({ error: String(error) }));
    };
    return { send, close: () => void (isClosed = true) };
  };

const NO_WORKER = 'No worker could be started.';

type Pool<Question, Answer, Job, Watch, Result> = {
  shareOut: (
    start: StartWorker<Question, Answer>,
    count: number,
  ) => (job: Job, watch: Watch) => Promise<Result>;
  newWorker: () => Worker;
  serving: () => Promise<(question: Question) => Answer>;
};

/** Uses all processors of a browser, or the page itself if no worker can be started, as when the server is gone. */
export const onAllProcessors =
  <Question, Answer, Job, Watch, Result>({
    shareOut,
    newWorker,
    serving,
  }: Pool<Question, Answer, Job, Watch, Result>) =>
  (job: Job, watch: Watch): Promise<Result> => {
    const inThePage = () => shareOut(inThisThread(serving), 1)(job, watch);
    if (typeof Worker === 'undefined') return inThePage();
    const inAWorker: StartWorker<Question, Answer> = (receive) => {
      const worker = newWorker();
      worker.onmessage = ({ data }: MessageEvent<Answer>) => receive(data);
      worker.onerror = () => receive({ error: NO_WORKER });
      return { send: (question) => worker.postMessage(question), close: () => worker.terminate() };
    };
    return shareOut(inAWorker, navigator.hardwareConcurrency || 1)(job, watch).catch((error: Error) =>
      error.message === NO_WORKER ? inThePage() : Promise.reject(error),
    );
  };
