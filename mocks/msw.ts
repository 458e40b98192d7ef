/** Starts MSW. The page works without it, so only `browser.ts` imports this file, and tolerates its failure. */
import { defaultNetworkOptions, setupWorker, type SetupWorker } from 'msw/browser';
import { http } from 'msw/http';
import type { PlainResponse } from './http/once.ts';
import type { Browser } from './page-api.ts';

/** Where the script of the service worker is, and which pages it serves. */
export type WorkerLocation = { url: string; scope: string };

/**
 * MSW looks for a newer service worker and leaves the failure uncaught. Without a server there is none to find, and the
 * present one keeps working.
 */
const ignoreFailedUpdates = (registration: ServiceWorkerRegistration): void => {
  const update = registration.update.bind(registration);
  registration.update = () => update().catch(() => registration);
};

/**
 * Takes a small body from the header in which the service worker repeats it. MSW has cloned the request, and Chromium
 * then reads its body back from another process.
 */
const withInlineBody = (request: Request): Request => {
  const inline = request.headers.get('X-Failover-Lab-Body');
  if (inline === null) return request;
  const { buffer } = Uint8Array.from(atob(inline), (char) => char.charCodeAt(0));
  // Even a new `Request` would deliver its body in a later task, before which the page may render.
  return Object.assign(request, { arrayBuffer: async () => buffer });
};

/**
 * Returns a response that MSW sends in one message. MSW transfers whatever `body` holds, and a stream would need several more
 * messages, each of which waits while the page renders. WebKit cannot transfer streams, so there MSW reads a clone of the
 * response, which must have the text too.
 */
const bufferedResponse = ({ text, ...init }: PlainResponse): Response =>
  Object.defineProperty(new Response(text, init), 'body', {
    value: text === null ? null : new TextEncoder().encode(text).buffer,
  });

export const startMsw = async (
  { url, scope }: WorkerLocation,
  ...[root, answer]: Parameters<Browser['startWorker']>
): ReturnType<Browser['startWorker']> => {
  // Importing MSW 3.0 creates a default source that is never started, and that keeps every request and response in memory.
  for (const source of defaultNetworkOptions.sources) if ('terminate' in source) void source.terminate();
  const { serviceWorker } = navigator;
  const registration = await serviceWorker.getRegistration(scope);
  if (registration) ignoreFailedUpdates(registration);
  let ours: ServiceWorker | null = null;
  let previous: SetupWorker | undefined;

  /** MSW listens only to the service worker that it was started with. A new start replaces the previous one. */
  const listen = async () => {
    const { controller } = serviceWorker;
    // This removes MSW's listeners immediately. Its promise waits for a reply that a replaced worker never sends.
    void Promise.resolve(previous?.stop()).catch(() => {});
    const worker = setupWorker(
      http.all(`${root}/*`, async ({ request }) => bufferedResponse(await answer(withInlineBody(request)))),
    );
    previous = worker;
    // The service worker of an earlier release streams a copy of each response to the page. Reading it closes the stream.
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
      if (serviceWorker.controller?.scriptURL !== new URL(url, root).href) return;
      // Two starts that look for the registration at the same time would both answer each request.
      void serviceWorker.getRegistrations().then(start);
    });
  });
  return () => ours !== null && serviceWorker.controller === ours;
};
