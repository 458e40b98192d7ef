/**
 * Calls the API from a page: through a service worker if one answers, otherwise directly. No request ever reaches a
 * server, and every action runs only once.
 */
import type { HttpHandler } from 'msw/http';
import { newKey } from '../src/api/new-key.ts';
import { apiRequest, createApiFetch, createHandlers } from './handlers.ts';
import type { ApiEnvironment } from './http/resolver.ts';
import { OURS } from './http/respond.ts';

type ApiMode = 'service-worker' | 'page';
export type Api = {
  fetch: (path: string, init?: RequestInit) => Promise<Response>;
  /** Whether the service worker or the page answered the last request. */
  mode: () => ApiMode;
};

export type StartedApi = Api & {
  /** Resolves when a script's own `fetch` reaches the API. Rejects with the reason if it cannot. */
  ready: () => Promise<void>;
};

/** Whether requests of this page currently go to the service worker that was started. */
type InCharge = () => boolean;

/** What this code needs from the browser. Tests replace it. */
export type Browser = {
  /** Starts a service worker that passes requests to these handlers. Resolves to null if that is not possible. */
  startWorker: (handlers: HttpHandler[]) => Promise<InCharge | null>;
  fetch: (request: Request, options: { signal: AbortSignal }) => Promise<Response>;
  /** Returns a signal that aborts after this time. */
  timeout: (ms: number) => AbortSignal;
};

/**
 * Time to wait for the service worker, which is enough for a slow computer. After that, requests are answered in the
 * page.
 */
const START_TIMEOUT_MS = 5_000;
/**
 * Time to wait for a response of the service worker. After that, the request is repeated in the page, which waits for
 * an action that is already in progress. A read that a handler is working on may take longer, since it would start over.
 */
const TIMEOUT_MS = 8_000;
const READ_ID = 'X-Failover-Lab-Read';

/** A script cannot fall back to the page, so it waits much longer for the service worker than the console does. */
const READY_TIMEOUT_MS = 60_000;
const READY_POLL_MS = 50;

const NO_WORKER =
  'The API is not available to scripts, because no service worker controls this page. ' +
  'Open Failover Lab on localhost or over HTTPS, allow service workers, and reload the page normally.';
const SILENT_WORKER = 'The service worker of the API did not start within a minute. Reload the page.';

const over = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));

/**
 * Lets the browser answer only from its cache, which never contains responses of the API. So either the service worker
 * answers the request or the request fails, but it never reaches a server.
 */
const NEVER_TO_A_SERVER = { mode: 'same-origin', cache: 'only-if-cached' } as const;

const requestOf = (base: URL, path: string, init?: RequestInit): Request => {
  const request = apiRequest(base, path, { ...init, ...NEVER_TO_A_SERVER });
  if (request.method !== 'GET' && !request.headers.has('Idempotency-Key'))
    request.headers.set('Idempotency-Key', newKey());
  return request;
};

/** Reads the whole response, because the rest would be lost if the service worker stopped meanwhile. */
const whole = async (response: Response): Promise<Response> => {
  const body = await response.arrayBuffer();
  const { status, statusText, headers } = response;
  return new Response(body.byteLength === 0 ? null : body, { status, statusText, headers });
};

export const createApi = async (environment: ApiEnvironment, browser: Browser): Promise<StartedApi> => {
  /** The reads that are with the service worker. `hasArrived`: it has passed the request on to a handler. */
  const reads = new Map<string | null, { signal: AbortSignal; hasArrived: boolean }>();
  const signalOf = ({ headers }: Request) => {
    const read = reads.get(headers.get(READ_ID));
    return read && Object.assign(read, { hasArrived: true }).signal;
  };
  const handlers = createHandlers({ ...environment, signalOf });
  const inPage = createApiFetch(environment, handlers);
  let mode: ApiMode = 'page';
  let inCharge: InCharge = () => false;
  let trusted = true;
  let hasNoWorker = false;

  const start = async () => {
    const started = await browser.startWorker(handlers).catch(() => null);
    hasNoWorker = !started;
    if (!started) return;
    inCharge = started;
    mode = 'service-worker';
  };
  await Promise.race([start(), over(browser.timeout(START_TIMEOUT_MS))]);

  /**
   * To be called after the service worker failed to answer. It gets no more requests until it has answered a test
   * request.
   */
  const distrustWorker = () => {
    trusted = false;
    const question = requestOf(environment.base, '/transport');
    void browser.fetch(question, { signal: question.signal }).then(
      (response) => (trusted = response.headers.has(OURS)),
      () => {},
    );
  };

  const overWorker = async (request: Request): Promise<Response | null> => {
    const [id, read, late] = [newKey(), { signal: request.signal, hasArrived: false }, new AbortController()];
    if (request.method === 'GET') {
      reads.set(id, read);
      request.headers.set(READ_ID, id);
    }
    void over(browser.timeout(TIMEOUT_MS)).then(() => read.hasArrived || late.abort());
    try {
      const signal = AbortSignal.any([request.signal, late.signal]);
      const response = await browser.fetch(request, { signal });
      if (response.headers.has(OURS)) return await whole(response);
    } catch (error) {
      if (request.signal.aborted) throw error;
    } finally {
      reads.delete(id);
    }
    if (trusted) distrustWorker();
    return null;
  };

  /** Polls, because the worker may be starting for the first time, or an update may be taking over. */
  const ready = async () => {
    const deadline = browser.timeout(READY_TIMEOUT_MS);
    while (!inCharge()) {
      if (hasNoWorker) throw new Error(NO_WORKER);
      if (deadline.aborted) throw new Error(SILENT_WORKER);
      await over(browser.timeout(READY_POLL_MS));
    }
  };

  return {
    ready,
    mode: () => mode,
    fetch: async (path, init) => {
      const request = requestOf(environment.base, path, init);
      const response = trusted && inCharge() ? await overWorker(request) : null;
      mode = response ? 'service-worker' : 'page';
      // The headers have the idempotency key, so the action runs once even if both requests are answered.
      return response ?? inPage(path, { ...init, headers: request.headers });
    },
  };
};
