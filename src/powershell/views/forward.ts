/** Sends the prompt's API requests through the same hooks as a dialog's requests. */
import type { Client } from '../../console/api-hooks/client.tsx';
import { ApiProblem } from '../../api/client/problem.ts';
import type { ApiRequest, ApiResponse } from '../worker/messages.ts';
import type { DatacenterStore } from '../../console/store/datacenter-store.ts';

type Window = Pick<Client, 'apiFetch' | 'beforeAction'> & {
  store: DatacenterStore;
  afterAction: () => void;
};

export type Forward = (request: ApiRequest) => Promise<ApiResponse | null>;

const responseOf = ({ type, title, status, detail, field, next }: ApiProblem): Response =>
  Response.json({ type, title, status, detail, field, next }, { status });

export const forwardThrough = ({ apiFetch, beforeAction, store, afterAction }: Window): Forward => {
  const run = () => store.getState().datacenter?.run;
  const send = async ({ path, ...init }: ApiRequest): Promise<Response> => {
    if (init.method === 'GET') return apiFetch(path, init);
    const before = run();
    await beforeAction?.();
    if (run() !== before) throw new Error('another datacenter was opened while the user was asked');
    return apiFetch(path, init).finally(afterAction);
  };
  return async (request) => {
    const response = await send(request).catch((error: unknown) =>
      error instanceof ApiProblem ? responseOf(error) : null,
    );
    return (
      response && {
        status: response.status,
        body: await response.arrayBuffer(),
        jumps: store.getState().epoch,
      }
    );
  };
};
