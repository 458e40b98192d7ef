/** Passes requests of the API to MSW in an open console, and never to a server. */
import { pause } from '../../lib/browser/retries.ts';

declare const self: ServiceWorkerGlobalScope;
// Private names of `mockServiceWorker.js`.
declare const activeClientIds: Set<string>;
declare const activeClientIdsRestorePromise: Promise<void>;
declare const storeActiveClientIds: () => Promise<void>;
declare const handleRequest: (event: Pick<FetchEvent, 'clientId' | 'request'>) => Promise<Response>;

/** Time for a page to start the API, after it was loaded or this worker has taken over. */
const PAGE_TIMEOUT_MS = 5_000;

/** Makes MSW forget one page, or all. */
export const forgetPages = async (id?: string): Promise<void> => {
  await activeClientIdsRestorePromise;
  if (id === undefined) activeClientIds.clear();
  else activeClientIds.delete(id);
  await storeActiveClientIds();
};

/** It lacks the header of the API, so the console repeats its own requests in the page. */
const noPage = () =>
  Response.json(
    {
      type: '/problems/not-loaded',
      title: 'Not loaded yet',
      status: 503,
      detail: 'No page of Failover Lab answered the request.',
      field: null,
      next: 'Open or reload Failover Lab, then try again.',
    },
    { status: 503, headers: { 'Content-Type': 'application/problem+json', 'Cache-Control': 'no-store' } },
  );

/** Returns the id of the console that sent a request, or else of an open one. Browsers slow hidden ones down. */
const findConsole = async (sender: string): Promise<string | undefined> => {
  await activeClientIdsRestorePromise;
  for (const end = Date.now() + PAGE_TIMEOUT_MS; Date.now() < end; await pause(100)) {
    if (activeClientIds.has(sender)) return sender;
    const open = (await self.clients.matchAll({ type: 'window' })).filter(({ id }) =>
      activeClientIds.has(id),
    );
    if (open.length > 0) return (open.find((page) => page.visibilityState === 'visible') ?? open[0]).id;
  }
  return undefined;
};

/**
 * With "Disable cache" in its developer tools, Chromium turns the console's `only-if-cached` into an internal mode, and
 * crashes the tab when a script reads `cache`. MSW reads it.
 */
const withReadableCacheMode = (request: Request): Request => new Request(request, { cache: 'no-store' });

export const answerApi = async ({ request, clientId: sender }: FetchEvent): Promise<Response> => {
  // A form of any other site can send such a request, and must not change the datacenter.
  if (request.mode === 'navigate' && request.method !== 'GET') return noPage();
  const clientId = await findConsole(sender);
  if (!clientId) return noPage();
  // A request may take minutes, so it has no time limit for as long as its page is open.
  let watch = 0;
  const closed = new Promise<Response>((resolve) => {
    watch = setInterval(
      () => void self.clients.get(clientId).then((page) => page ?? resolve(noPage())),
      PAGE_TIMEOUT_MS,
    );
  });
  const answered = handleRequest({ clientId, request: withReadableCacheMode(request) });
  return Promise.race([answered, closed]).finally(() => clearInterval(watch));
};
