/** The offline copy. All builds share one cache, so an update fetches only the files that have changed. */
import { PrecacheController } from 'workbox-precaching/PrecacheController.js';
import { CacheFirst } from 'workbox-strategies/CacheFirst.js';
import { deleteCopies, isDiskFull } from '../../lib/browser/disk-space.ts';
import type { CopyRequest, FileList } from '../../simulation/protocol/offline-copy.ts';

declare const self: ServiceWorkerGlobalScope;
const { scope } = self.registration;

/** Several installations can share a host. */
export const PREFIX = `failover-lab ${scope} `;
export const FILES = `${PREFIX}files`;
/** Holds the list of the build in use. It is replaced only when the next build has its page and all assets. */
const IN_USE = `${PREFIX}in use`;
const LIST = `${scope}files.json`;

const isPage = (file: string) => file === 'index.html';
const isOfConsole = (file: string) => isPage(file) || file.startsWith('assets/');

const precacheOf = ({ files, hashes }: FileList) => {
  const precache = new PrecacheController({ cacheName: FILES });
  const revisionOf = (file: string, i: number) => (file.startsWith('assets/') ? null : hashes[i]);
  precache.addToCacheList(
    files.map((url, i) => ({ url, revision: revisionOf(url, i), integrity: hashes[i] })),
  );
  return precache;
};

export const listInUse = async () =>
  (await (await caches.match(LIST, { cacheName: IN_USE }))?.json()) as FileList | undefined;

/** Returns a file of the build in use, or else of an unfinished copy. */
export const copyOf = async (url: string): Promise<Response | undefined> => {
  const list = await listInUse();
  return (
    (list && (await precacheOf(list).matchPrecache(url))) ??
    caches.match(url, { cacheName: FILES, ignoreSearch: true })
  );
};

/** Fetches the wanted files that are missing, and returns whether all are there. */
const fill = async (list: FileList, isWanted: (file: string) => boolean, event: ExtendableEvent) => {
  const precache = precacheOf(list);
  const cacheWillUpdate = async ({ request, response }: { request: Request; response: Response }) => {
    if (!response.ok) return null;
    const body = await response.blob();
    // Hosts add to pages, so a page has no hash. It must be whole, and name only assets of this build.
    const page = request.integrity ? '</html>' : await body.text();
    const named = Array.from(page.matchAll(/"\.\/(assets\/[^"]+)"/g), ([, file]) => file);
    if (!page.includes('</html>') || !named.every((file) => list.files.includes(file))) return null;
    const headers = new Headers(response.headers);
    for (const name of ['Vary', 'Content-Encoding', 'Content-Length']) headers.delete(name);
    return new Response(body, { headers });
  };
  const strategy = new CacheFirst({ cacheName: FILES, plugins: [{ cacheWillUpdate }] });
  const findMissing = async () => {
    const stored = new Set((await (await caches.open(FILES)).keys()).map(({ url }) => url));
    return list.files.filter((file) => isWanted(file) && !stored.has(precache.getCacheKeyForURL(file)!));
  };
  // The second round avoids the browser's own cache, which may hold a damaged file.
  for (const cache of ['default', 'reload'] as const) {
    const missing = await findMissing();
    if (missing.length === 0) return true;
    let diskFull: Error | undefined;
    const fetchRest = async () => {
      // A new worker can take over only when this one has nothing left to do.
      for (let file; !self.registration.waiting && !diskFull && (file = missing.shift());) {
        const key = precache.getCacheKeyForURL(file)!;
        const integrity = file.endsWith('.html') ? '' : precache.getIntegrityForCacheKey(key)!;
        // With `AbortSignal.timeout`, each of the files would wake the worker a minute later.
        const late = new AbortController();
        const timer = setTimeout(() => late.abort(), 60_000);
        const request = new Request(key, { cache, integrity, signal: late.signal });
        for (const result of await Promise.allSettled(strategy.handleAll({ event, request })))
          if (result.status === 'rejected' && isDiskFull(result.reason)) diskFull = result.reason as Error;
        clearTimeout(timer);
      }
    };
    // Browsers open six connections to a server, and the page needs some of them.
    await Promise.all([fetchRest(), fetchRest(), fetchRest()]);
    if (diskFull) throw diskFull;
  }
  return (await findMissing()).length === 0;
};

/** Runs one job at a time on the server's build. Resolves to true if the job is done or can never be, else to false. */
const withServerList = (job: (list: FileList) => Promise<boolean>): Promise<boolean> =>
  navigator.locks.request(FILES, async () => {
    try {
      const response = await fetch(LIST, { cache: 'no-cache', signal: AbortSignal.timeout(20_000) });
      // A development server has no list, and answers with its page.
      const isHtml = response.ok && response.headers.get('Content-Type')?.includes('html');
      return response.status === 404 || isHtml || (await job((await response.json()) as FileList));
    } catch (error) {
      if (isDiskFull(error)) await deleteCopies(PREFIX);
      return isDiskFull(error);
    }
  });

const putInUse = async (list: FileList, event: ExtendableEvent) => {
  if (!(await fill(list, isOfConsole, event))) return false;
  await (await caches.open(IN_USE)).put(LIST, Response.json(list));
  return true;
};

export const updateConsole = (event: ExtendableEvent) => withServerList((list) => putInUse(list, event));

export const copyBuild = (event: ExtendableMessageEvent) =>
  withServerList(async (list) => {
    const { copy, script } = event.data as CopyRequest;
    if (copy === 'page') {
      if (await listInUse()) return putInUse(list, event);
      if (!(await fill(list, isPage, event))) return false;
      await precacheOf(list).activate(event);
      return true;
    }
    if (!(await putInUse(list, event)) || !(await fill(list, () => true, event))) return false;
    // A window of an older build still needs its files.
    const isAlone = (await self.clients.matchAll()).every(({ id }) => id === (event.source as Client).id);
    if (isAlone && list.files.includes(script.slice(scope.length))) await precacheOf(list).activate(event);
    return true;
  });
