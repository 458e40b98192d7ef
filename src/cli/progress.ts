/** Shows on standard error that a command is still working. It has its own thread, because most commands block theirs. */
import { Worker } from 'node:worker_threads';

/** Runs in the thread, so it can use nothing outside itself. A message is a new status, or null for other output. */
const watch = (): void => {
  const [FIRST_MS, LATER_MS] = [2_000, 10_000];
  const { parentPort } = process.getBuiltinModule('node:worker_threads');
  let status = 'Working';
  const print = () => {
    process.getBuiltinModule('node:fs').writeSync(2, `${status} (${Math.round(process.uptime())} s)\n`);
    timer = setTimeout(print, LATER_MS);
  };
  let timer = setTimeout(print, FIRST_MS);
  parentPort!.on('message', (next: string | null) => {
    if (next === null) timer.refresh();
    else status = next;
  });
};

export type ReportProgress = (status: string | null) => void;

/** Runs a command, and gives it a function that sends those messages. */
export const withProgress = <T>(run: (report: ReportProgress) => Promise<T>): Promise<T> => {
  // The thread's streams are not piped, since it writes directly. A closed standard error must not end the command.
  const worker = new Worker(`(${String(watch)})()`, { eval: true, stdout: true, stderr: true }).on(
    'error',
    () => {},
  );
  return run((status) => worker.postMessage(status)).finally(() => worker.terminate());
};
