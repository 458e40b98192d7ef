import { readFileSync } from 'node:fs';
import type { ProblemDocument } from '../../src/api/contract/problem.ts';
import { connectLink, type Link } from '../../src/simulation/worker/client/link.ts';
import '../../src/testing/pool.ts';
import { causesOfSaved } from '../../src/simulation/what-if/client.ts';
import { createPage } from '../../src/simulation/worker/client/testing/fake-page.ts';
import type { LinkError } from '../../src/simulation/protocol/messages.ts';
import { readFile } from '../../src/simulation/replay/files/saved-file.ts';
import { savedFile } from '../../src/simulation/replay/files/to-saved-file.ts';
import { settled } from '../../src/simulation/worker/testing/hand-clock.ts';
import { createLab } from '../../src/simulation/worker/testing/lab.ts';
import { createApiFetch } from '../handlers.ts';
import type { ApiEnvironment } from '../http/resolver.ts';
import { fiveHosts } from './datacenter.ts';
import { planCost } from '../../src/plan/years/worker/averages/client.ts';

export type Sent = {
  body?: unknown;
  text?: string | Uint8Array<ArrayBuffer>;
  headers?: Record<string, string>;
};

export const BASE = new URL('http://lab.test/some/place/');

const openApi = async () =>
  JSON.parse(readFileSync(new URL('../../public/openapi.json', import.meta.url), 'utf8')) as Record<
    string,
    unknown
  >;

/** Returns a window's API client. A `request` is a method and a path below the API's root. */
export const apiOver = (link: Link) => {
  const environment: ApiEnvironment = {
    link,
    base: BASE,
    readScenario: readFile,
    openOther: link.open,
    savedFile: async (...saved) => savedFile(...saved),
    planCost,
    proveCauses: causesOfSaved,
    openApi,
  };
  const apiFetch = createApiFetch(environment);
  const send = (request: string, { body, text, headers = {} }: Sent = {}): Promise<Response> => {
    const [method, path] = [request.slice(0, request.indexOf(' ')), request.slice(request.indexOf(' ') + 1)];
    const content = text ?? (body === undefined || method === 'GET' ? null : JSON.stringify(body));
    const type: Record<string, string> = content === null ? {} : { 'Content-Type': 'application/json' };
    return apiFetch(path, { method, headers: { ...type, ...headers }, body: content });
  };
  const json = async <T>(request: string, sent?: Sent): Promise<T> => (await send(request, sent)).json();
  return {
    environment,
    apiFetch,
    send,
    json,
    problem: (request: string, sent?: Sent) => json<ProblemDocument>(request, sent),
  };
};

/** Wraps a link so that, inside `during`, every command and query fails with the given error. */
const withFailures = (link: Link) => {
  let error: LinkError['error'] | null = null;
  const unlessFailing =
    <A extends unknown[], R>(go: (...args: A) => Promise<R>) =>
    (...args: A): Promise<R | LinkError> =>
      error === null ? go(...args) : Promise.resolve({ ok: false, error, message: 'It is so.' });
  const { send, ask, transport, open, startAgain, ...rest } = link;
  const lame = {
    ...rest,
    send: unlessFailing(send),
    ask: unlessFailing(ask),
    transport: unlessFailing(transport),
    open: unlessFailing(open),
    startAgain: unlessFailing(startAgain),
  } as Link;
  return {
    lame,
    during: async <T>(failure: LinkError['error'], run: () => Promise<T>): Promise<T> => {
      error = failure;
      try {
        return await run();
      } finally {
        error = null;
      }
    },
  };
};

/** The management API over the real worker's host and engine, with a paused datacenter open. */
export const openLab = async (options: Parameters<typeof createLab>[0] = {}) => {
  const { clock, disk, host } = await createLab(options);
  const connect = (at: typeof host) =>
    connectLink({ openFirst: async () => fiveHosts }, createPage(clock, at).page);
  const link = connect(host);
  await link.transport({ kind: 'pause' });
  const { lame, during } = withFailures(link);

  return {
    ...apiOver(lame),
    link,
    clock,
    lame: during,
    /** Restarts the page and the worker from the stored data. */
    reload: async () => apiOver(connect((await createLab({ clock, disk })).host)),
    /** Captures everything that an action could change, including the stored data. */
    everything: async () => {
      const state = await link.ask('state', {});
      return { state, stored: structuredClone(disk.stored()), written: [...disk.log] };
    },
    /** Advances simulated time and waits until it has passed. */
    advance: async (ms: number) => {
      let there = false;
      void link.transport({ kind: 'advance', ms }).then(() => (there = true));
      while (!there) {
        clock.turn(50);
        await settled();
      }
    },
  };
};
export type ApiLab = Awaited<ReturnType<typeof openLab>>;
