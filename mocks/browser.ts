/** Serves the API in the browser: through MSW's service worker where the browser allows one, otherwise in the page. */
import { untilLoaded } from '../src/lib/browser/retries.ts';
import type { ApiEnvironment } from './http/resolver.ts';
import { createApi, type Browser, type StartedApi } from './page-api.ts';

export type { Api, StartedApi } from './page-api.ts';

/** Resolves when the newest worker of a registration is active. By then it has claimed the pages that are open. */
const activated = ({ installing, waiting, active }: ServiceWorkerRegistration): Promise<void> =>
  new Promise((resolve) => {
    const newest = installing ?? waiting ?? active;
    const check = () => {
      if (!newest || newest.state === 'activated' || newest.state === 'redundant') resolve();
    };
    newest?.addEventListener('statechange', check);
    check();
  });

/**
 * A new worker misses the pages that are still on their way when it claims the open ones. Asks it to claim this page,
 * and resolves when it has done so or has refused.
 */
const claimedBy = (worker: ServiceWorker): Promise<unknown> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = resolve;
    navigator.serviceWorker.addEventListener('controllerchange', resolve, { once: true });
    worker.postMessage({ pageRequestedAt: performance.timeOrigin }, [port2]);
  });

/**
 * Whether requests of this page go through a service worker. After a hard reload, or with "Bypass for network" in the
 * developer tools, they do not, although one is registered and active.
 */
const isControlled = async (url: string, scope: string): Promise<boolean> => {
  const { serviceWorker } = navigator;
  if (serviceWorker.controller) return true;
  const registration = await untilLoaded(() => serviceWorker.register(url, { scope }));
  await activated(registration);
  if (!serviceWorker.controller && registration.active) await claimedBy(registration.active);
  return serviceWorker.controller !== null;
};

/**
 * Starts the service worker, scoped to the app's folder so that several copies can share a server. `setupWorker` is
 * loaded only on controlled pages, because it reloads any other page that has a registration.
 */
const startWorker =
  ({ origin, pathname: scope }: URL): Browser['startWorker'] =>
  async (handlers) => {
    const url = `${origin}${scope}api-worker.js`;
    if (!('serviceWorker' in navigator)) return null;
    if (!(await isControlled(url, scope))) return null;
    const { startMsw } = await untilLoaded(() => import('./msw.ts'));
    return startMsw({ url, scope }, handlers);
  };

export const startApi = (environment: ApiEnvironment): Promise<StartedApi> =>
  createApi(environment, {
    startWorker: startWorker(environment.base),
    fetch: (request, options) => fetch(request, options),
    timeout: (ms) => AbortSignal.timeout(ms),
  });
