/** Starts a worker outside the pool. The app provides the function, because only the app knows the workers' script. */
type StartAs = (role: string) => Worker;

let start: StartAs;

export const provideWorkerStart = (startAs: StartAs): void => void (start = startAs);

export const startWorkerAs: StartAs = (role) => start(role);
