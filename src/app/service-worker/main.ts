/** The console's service worker, built as `api-worker.js`. docs/decisions/0003 gives the reasons for all of this folder. */
import { answerApi, forgetPages } from './api.ts';
import { copyBuild } from './copy.ts';
import { answerFile } from './files.ts';

declare const self: ServiceWorkerGlobalScope;
const { scope } = self.registration;

self.addEventListener(
  'install',
  (event: ExtendableEvent & { addRoutes?: (rule: object) => Promise<void> }) => {
    // A script on its way through a worker is lost if the browser stops the worker. A static route avoids the worker.
    const assets = {
      condition: { urlPattern: { pathname: `${new URL(scope).pathname}assets/*` } },
      source: 'cache',
    };
    if (event.addRoutes) event.waitUntil(event.addRoutes(assets).catch(() => {}));
  },
);

/** It is 0 again after the browser has stopped this worker. */
let activatedAt = 0;

self.addEventListener('activate', (event) => {
  activatedAt = Date.now();
  event.waitUntil(forgetPages());
  // Workbox would pass on a preloaded page without the checks of `files.ts`.
  event.waitUntil(self.registration.navigationPreload.disable());
});

self.addEventListener('message', (event) => {
  if (event.data === 'CLIENT_CLOSE') {
    // MSW would unregister the worker with its last page, and so take the copy out of service.
    event.stopImmediatePropagation();
    event.waitUntil(forgetPages((event.source as Client | null)?.id ?? ''));
  } else if (event.data?.pageRequestedAt) {
    // A page that was requested after the activation has avoided this worker on purpose, as with a hard reload.
    if (event.data.pageRequestedAt <= activatedAt) event.waitUntil(self.clients.claim());
    else event.ports[0].postMessage(false);
  } else if (event.data?.copy) {
    event.waitUntil(copyBuild(event).then((isDone) => event.ports[0].postMessage(isDone)));
  }
});

self.addEventListener('fetch', (event) => {
  const { url, method } = event.request;
  event.stopImmediatePropagation();
  if (url.startsWith(`${scope}api/`)) event.respondWith(answerApi(event));
  else if (url.startsWith(scope) && method === 'GET' && event.request.cache !== 'no-store')
    event.respondWith(answerFile(event));
});

importScripts('./mockServiceWorker.js');
