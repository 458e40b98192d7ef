import { getResponse } from 'msw/utils/get-response';
import type { Browser } from '../page-api.ts';

/** What happens to a request to the service worker. */
type Fate =
  | 'answered'
  /** The request reaches the page, but the response is lost. */
  | 'answer lost'
  /** The response begins, but the worker is stopped before it ends. */
  | 'answer cut off'
  /** No worker intercepts the request, and the browser does not contact a server. */
  | 'not intercepted'
  /** Something else answers. */
  | 'answered by another'
  | 'silence';

/** A fake browser with a service worker. Tests decide what happens to each request, and when timeouts expire. */
export const createBrowser = () => {
  let fate: Fate = 'answered';
  let started: 'well' | 'badly' | 'never' | 'not there' = 'well';
  let inCharge = true;
  let answer: (request: Request) => Promise<Response> = () => Promise.reject(new Error('not started'));
  let timeouts: AbortController[] = [];
  const asked: Request[] = [];

  const aborted = (signal: AbortSignal) =>
    new Promise<never>((_, reject) =>
      signal.addEventListener('abort', () => reject(new DOMException('gone', 'AbortError')), { once: true }),
    );
  const fates: Record<Fate, (request: Request, signal: AbortSignal) => Promise<Response>> = {
    answered: (request) => answer(request),
    'answer lost': async (request) => {
      await answer(request);
      throw new TypeError('Failed to fetch');
    },
    'answer cut off': async (request) => {
      const { status, headers } = await answer(request);
      const cut = new ReadableStream({ start: (body) => body.error(new TypeError('Failed to fetch')) });
      return new Response(cut, { status, headers });
    },
    'not intercepted': () => Promise.reject(new TypeError('Failed to fetch')),
    'answered by another': () => Promise.resolve(new Response('Nothing here.', { status: 404 })),
    silence: (_, signal) => aborted(signal),
  };

  const browser: Browser = {
    startWorker: async (handlers) => {
      answer = async (request) => (await getResponse(handlers, request))!;
      if (started === 'badly') throw new Error('blocked');
      if (started === 'never') return new Promise<never>(() => {});
      return started === 'well' ? () => inCharge : null;
    },
    fetch: (request, { signal }) => {
      asked.push(request.clone());
      return fates[fate](request, signal);
    },
    timeout: () => {
      const controller = new AbortController();
      timeouts.push(controller);
      return controller.signal;
    },
  };
  return {
    browser,
    /** All requests that the page sent, whatever handled them. */
    asked,
    starts: (how: typeof started) => {
      started = how;
    },
    from: (next: Fate) => {
      fate = next;
    },
    replaceWorker: () => {
      inCharge = false;
    },
    /** Expires all pending timeouts. */
    losePatience: () => {
      for (const controller of timeouts.splice(0)) controller.abort(new DOMException('late', 'TimeoutError'));
      timeouts = [];
    },
    /** Delivers a request after its sender has stopped waiting for the response. */
    late: (request: Request) => answer(request),
  };
};
