/** Long enough for a slow connection. A server that takes longer would not reload the page either. */
const TIMEOUT_MS = 5_000;

/** Whether the server that this page came from still serves it. */
export const serverResponds = async (): Promise<boolean> => {
  try {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    return (await fetch(document.baseURI, { method: 'HEAD', cache: 'no-store', signal })).ok;
  } catch {
    return false;
  }
};

/** Whether the service worker has a cached copy of this page to serve on a reload. */
export const isPageCached = async (): Promise<boolean> => {
  try {
    const page = new URL('index.html', document.baseURI);
    return (
      navigator.serviceWorker.controller !== null &&
      (await caches.match(page, { ignoreSearch: true })) !== undefined
    );
  } catch {
    return false;
  }
};
