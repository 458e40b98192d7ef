import type { FromWorker, ToWorker } from '../../protocol/messages.ts';

/** The connection of a window to the worker. */
export type WorkerEnd = {
  post: (message: ToWorker) => void;
  close: () => void;
};

/**
 * Called for messages from the worker. `lost`: the worker could not be started or has ended, if the browser reports
 * that. `isMissing` if its script did not arrive.
 */
export type WorkerEvents = {
  message: (message: FromWorker) => void;
  lost: (why: string, isMissing?: boolean) => void;
};

export type StartWorker = (events: WorkerEvents) => WorkerEnd;
