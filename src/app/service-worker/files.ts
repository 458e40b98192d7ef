/** Chooses between the server and the copy for each file. */
import { CacheFirst } from 'workbox-strategies/CacheFirst.js';
import { NetworkFirst } from 'workbox-strategies/NetworkFirst.js';
import { deleteCopies } from '../../lib/browser/disk-space.ts';
import { copyOf, FILES, listInUse, PREFIX, updateConsole } from './copy.ts';

declare const self: ServiceWorkerGlobalScope;
const { scope } = self.registration;
const PAGE = `${scope}index.html`;

const fileOf = ({ url }: Request): string => url.replace(/[?#].*/, '').replace(/\/$/, '/index.html');

/** A new console starts only once it is copied. Otherwise the older one in the copy could later open its data. */
const mayStart = async (page: string, event: ExtendableEvent): Promise<boolean> => {
  // Other programs use the same ports of localhost, and the console must not appear in place of them.
  if (!page.includes('Failover Lab'))
    await Promise.all([self.registration.unregister(), deleteCopies(PREFIX)]);
  return !(await listInUse()) || page === (await (await copyOf(PAGE))?.text()) || updateConsole(event);
};

/** Only `copy.ts` writes to the copy, because it checks each file against its hash. */
const READ_ONLY = { cacheWillUpdate: async () => null };

/** The name of an asset has a hash of its content, so its copy is never out of date. */
const assets = new CacheFirst({ cacheName: FILES, plugins: [READ_ONLY] });

const others = new NetworkFirst({
  cacheName: FILES,
  networkTimeoutSeconds: 5,
  plugins: [
    READ_ONLY,
    {
      async fetchDidSucceed({ request, response, event }) {
        // Rejects if the response is cut off.
        const text = await response.clone().text();
        // A proxy answers with 5xx for a server that is gone.
        if (response.status >= 500) throw new Error(`The server returned status ${response.status}.`);
        if (response.ok && fileOf(request) === PAGE && !(await mayStart(text, event)))
          throw new Error('The new console is not copied yet.');
        return response;
      },
      cachedResponseWillBeUsed: ({ request }) => copyOf(fileOf(request)),
      handlerDidError: ({ request }) => fetch(request),
    },
  ],
});

export const answerFile = (event: FetchEvent): Promise<Response> =>
  (event.request.url.startsWith(`${scope}assets/`) ? assets : others).handle(event);
