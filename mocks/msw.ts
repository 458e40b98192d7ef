/** Connects MSW to the service worker. The page works without it, so only `browser.ts` imports this file, and tolerates its failure. */
import { defaultNetworkOptions, setupWorker, type SetupWorker } from 'msw/browser';
import type { HttpHandler } from 'msw/http';
import type { Browser } from './page-api.ts';

/** `url` is the script of the service worker, and `scope` the pages that it serves. */
export const startMsw = async (
  { url, scope }: { url: string; scope: string },
  handlers: HttpHandler[],
): ReturnType<Browser['startWorker']> => {
  // Importing MSW 3.0 creates a default source that is never started, and that keeps every request in memory.
  for (const source of defaultNetworkOptions.sources) if ('terminate' in source) void source.terminate();
  // MSW looks for a newer service worker, and leaves the failure uncaught. Without a server there is none.
  addEventListener(
    'unhandledrejection',
    (event) => String(event.reason).includes(url) && event.preventDefault(),
  );
  const { serviceWorker } = navigator;
  let ours: ServiceWorker | null = null;
  let worker: SetupWorker | undefined;

  /** MSW listens only to the service worker that it was started with. */
  const listen = async () => {
    const { controller } = serviceWorker;
    // This removes MSW's listeners immediately. Its promise waits for a reply that a replaced worker never sends.
    void Promise.resolve(worker?.stop()).catch(() => {});
    worker = setupWorker(...handlers);
    // The service worker streams a copy of each response to the page. Reading it closes the stream.
    worker.events.on('response:mocked', ({ response }) => void response.arrayBuffer().catch(() => {}));
    await worker.start({
      serviceWorker: { url, options: { scope } },
      onUnhandledFrame: 'bypass',
      quiet: true,
    });
    ours = controller;
  };

  // An update can take over during the first start, which then never ends.
  await new Promise((resolve, reject) => {
    const start = () => void listen().then(resolve, reject);
    start();
    serviceWorker.addEventListener('controllerchange', () => {
      // MSW would register its script again, and so displace the worker of another program.
      if (serviceWorker.controller?.scriptURL !== url) return;
      // Two starts that look for the registration at the same time would both answer each request.
      void serviceWorker.getRegistrations().then(start);
    });
  });
  return () => ours !== null && serviceWorker.controller === ours;
};
