/** Wires up the link to the worker, the store that mirrors its state, and the API. Renders nothing. */
import type { QueryClient } from '@tanstack/react-query';
import type { Api, StartedApi } from '../../../mocks/browser.ts';
import type { ApiFetch } from '../../api/client/call.ts';
import { createQueryClient } from '../../console/api-hooks/client.tsx';
import { provideWorkerStart } from '../../lib/browser/own-worker.ts';
import { provideSharedPool } from '../../lib/workers/shared-pool.ts';
import { connectLink } from '../../simulation/worker/client/link.ts';
import {
  applyFrames,
  applyStatus,
  createDatacenterStore,
  type DatacenterStore,
} from '../../console/store/datacenter-store.ts';
import type { Frame } from '../../simulation/protocol/frames.ts';
import { throttleFrames } from '../../console/store/frame-throttle.ts';
import { lazyFiles, type LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { hasCarried } from '../../console/sharing/carried.ts';
import { createWindowPool, startAs } from '../workers/window-pool.ts';
import { withFirstAnswers } from './first-answers.ts';
import { browserEnvironment } from '../../simulation/worker/client/environment.ts';
import { startWorker } from '../workers/start-worker.ts';
import { SLOTS } from '../parts.tsx';
import { noteQueryProgress } from '../../console/store/window/long-work.ts';

declare global {
  /** Lets scripts wait for the API: see docs/api.md. */
  var failoverLabReady: () => Promise<void>;
}

export type Lab = { store: DatacenterStore; queries: QueryClient; api: Api; files: LazyFiles };

/** Loads the API after the first paint, which does not need it. */
const lazily = (
  ready: Promise<void>,
  start: () => Promise<StartedApi>,
): { api: Api; load: () => Promise<StartedApi> } => {
  let started: Promise<StartedApi> | null = null;
  let loadedApi: Api | null = null;
  const load = () =>
    (started ??= ready.then(start).then(
      (api) => (loadedApi = api),
      (error: unknown) => {
        // The next request retries, because a chunk may only have been late.
        started = null;
        throw error;
      },
    ));
  const send: ApiFetch = async (path, init) => (await load()).fetch(path, init);
  send.ready = load;
  return {
    api: {
      fetch: send,
      mode: () => loadedApi?.mode() ?? 'page',
    },
    load,
  };
};

/**
 * Applies frames to the store, but holds back those that arrive while the first picture is being rendered. React renders it in
 * slices, and would start over in one long task if the store changed meanwhile.
 */
const frameApplier = (firstPicture: Promise<void>, store: DatacenterStore) => {
  let isPainted = false;
  void firstPicture.then(() => (isPainted = true));
  return (frames: readonly Frame[]): void => {
    if (isPainted || store.getState().datacenter === null) applyFrames(store, frames);
    else void firstPicture.then(() => applyFrames(store, frames));
  };
};

export const boot = (firstPicture: Promise<void>): Lab => {
  const base = new URL('.', document.baseURI);
  const store = createDatacenterStore();
  provideSharedPool(createWindowPool());
  provideWorkerStart(startAs);
  // The first datacenter is parsed and validated at build time. It is fetched while the worker starts, and is unused if
  // a datacenter is already stored.
  const loadFirst = () => import('virtual:first-datacenter');
  loadFirst().catch(() => {});
  const pace = throttleFrames({
    // A `gap` result can be ignored: the link requests a full frame automatically when its sequence breaks.
    show: frameApplier(firstPicture, store),
    vms: () => store.getState().tables.vms.size,
  });
  const queries = createQueryClient();
  const arrival = hasCarried() && import('../sharing/arrival.ts');
  if (arrival) void arrival.then(({ receiveOnce: arrive }) => arrive());
  const link = connectLink(
    {
      ...(arrival && { openCarried: async (open) => (await arrival).openCarried(open) }),
      openFirst: async () => withFirstAnswers(await loadFirst(), store, queries),
      acted: pace.hurry,
      progressed: noteQueryProgress,
    },
    browserEnvironment(startWorker),
  );
  const files = lazyFiles(link, store, base, SLOTS.fileHooks);
  const { api, load } = lazily(firstPicture, async () => {
    const { startApi } = await import('./start-api.ts');
    return startApi(link, { base, files, store, queries });
  });
  link.onStatus((status) => applyStatus(store, status));
  link.onFrame(pace.take);
  load().catch(() => {});
  globalThis.failoverLabReady = async () => (await load()).ready();
  // Any query makes the worker load the rest of the engine, which it needs for its checks.
  void firstPicture.then(() => link.ask('summary', {}));
  return { store, queries, api, files };
};
