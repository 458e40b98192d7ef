/** A window's pool of web workers. */
import { wrap } from 'comlink';
import { FailedDownload } from '../../lib/browser/download.ts';
import { Pool, type StartWorker } from '../../lib/workers/pool.ts';
import type { Service } from '../../lib/workers/service.ts';
import { workerUrl } from './address.ts';

export const startAs = (role: string): Worker => new Worker(workerUrl, { type: 'module', name: role });

const start: StartWorker = (onLost) => {
  const worker = startAs('pool');
  // The event has a message only if the script was loaded.
  worker.onerror = ({ message }) =>
    onLost(
      message
        ? new Error(`The calculation stopped unexpectedly (${message}). Try again.`)
        : new FailedDownload(),
    );
  return { service: wrap<Service>(worker), end: () => worker.terminate() };
};

export const createWindowPool = (): Pool =>
  new Pool({
    start,
    size: navigator.hardwareConcurrency,
    // Risks and Options each ask two questions at once.
    spare: 2,
    // A worker needs about a second of processor time to load the engine. A short job is over sooner without further ones.
    aloneMs: 1_000,
  });
