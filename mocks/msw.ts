/** MSW's side of the API. The page works without it, so only `browser.ts` imports it, and expects it to fail. */
import { defaultNetworkOptions, setupWorker } from 'msw/browser';
import { http } from 'msw/http';
import type { Browser } from './page-api.ts';

/** Where the script of the service worker is, and which pages it serves. */
export type WorkerPlace = { url: string; scope: string };

/**
 * MSW looks for a newer service worker and leaves the failure uncaught. Without a server there is none to find, and the
 * present one keeps working.
 */
const ignoreFailedUpdates = (registration: ServiceWorkerRegistration): void => {
  const update = registration.update.bind(registration);
  registration.update = () => update().catch(() => registration);
};

export const startMsw = async (
  { url, scope }: WorkerPlace,
  ...[root, answer]: Parameters<Browser['startWorker']>
): ReturnType<Browser['startWorker']> => {
  // Importing MSW 3.0 creates a default source that is never started, and that keeps every request and response in memory.
  for (const source of defaultNetworkOptions.sources) if ('terminate' in source) void source.terminate();
  const worker = setupWorker(http.all(`${root}/*`, ({ request }) => answer(request)));
  // The service worker streams a copy of each response to the page. Reading it closes the stream.
  worker.events.on('response:mocked', ({ response }) => void response.arrayBuffer().catch(() => {}));
  const existing = await navigator.serviceWorker.getRegistration(scope);
  if (existing) ignoreFailedUpdates(existing);
  const registration = await worker.start({
    serviceWorker: { url, options: { scope } },
    onUnhandledFrame: 'bypass',
    quiet: true,
  });
  // MSW listens to this worker only. One that replaces it, from a newer deployment, would wait for us in vain.
  const ours = (registration ?? existing)?.active ?? null;
  return () => ours !== null && navigator.serviceWorker.controller === ours;
};
