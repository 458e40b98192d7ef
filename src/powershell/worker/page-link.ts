/** The worker's link to the datacenter. The page sends each request on its behalf, like those of its own views. */
import type { Routes } from '../../api/client/routes.ts';
import type { DatacenterLink } from '../connection/connection.ts';
import type { ApiResponse, FromShell } from './messages.ts';

/** Settles like the promise, or rejects as soon as the signal is aborted. */
export const unlessAborted = <T>(promise: Promise<T>, signal: AbortSignal | null | undefined): Promise<T> =>
  new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const abort = () => reject(signal?.reason);
    signal?.addEventListener('abort', abort, { once: true });
    void promise.then(resolve, reject).finally(() => signal?.removeEventListener('abort', abort));
  });

export const createPageLink = (post: (message: FromShell) => void) => {
  const pending = new Map<number, (response: ApiResponse | null) => void>();
  let [lastId, jumps] = [0, 0];
  let routes: Routes;

  const line: DatacenterLink = {
    apiFetch: async (path, { method = 'GET', headers, body, signal } = {}) => {
      const id = ++lastId;
      const answered = new Promise<ApiResponse | null>((resolve) => pending.set(id, resolve));
      const request = {
        path,
        method,
        headers: [...new Headers(headers)],
        body: typeof body === 'string' ? body : null,
      };
      post({ type: 'request', id, request });
      const response = await unlessAborted(answered, signal);
      if (!response) throw new Error('no response');
      jumps = response.jumps;
      return new Response(response.body, { status: response.status });
    },
    routes: () => routes,
    pass: async (wait, signal) => {
      const id = ++lastId;
      const ended = new Promise((resolve) => pending.set(id, resolve));
      post({ type: 'wait', id, wait });
      await unlessAborted(ended, signal);
    },
    jumps: () => jumps,
    realMs: () => performance.now(),
  };

  const receive = (id: number, response: ApiResponse | null) => {
    pending.get(id)?.(response);
    pending.delete(id);
  };
  return { line, receive, setRoutes: (given: Routes) => void (routes = given) };
};
