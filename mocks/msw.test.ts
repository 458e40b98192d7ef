import type { HttpHandler } from 'msw/http';
import { afterEach, expect, it, vi } from 'vitest';
import type { PlainResponse } from './http/once.ts';

const ROOT = 'http://lab.test/api/v1';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.doUnmock('msw/browser');
  vi.resetModules();
});

const echo = async (request: Request): Promise<PlainResponse> => ({
  text: new TextDecoder().decode(await request.arrayBuffer()),
  status: 200,
  headers: {},
});

/** Starts `msw.ts` with a fake `setupWorker`, whose `stop` never ends, as with a service worker that was replaced. */
const start = async () => {
  const calls: string[] = [];
  const handlers: HttpHandler[] = [];
  vi.doMock('msw/browser', () => ({
    defaultNetworkOptions: { sources: [] },
    setupWorker: (handler: HttpHandler) => {
      const number = handlers.push(handler);
      return {
        events: { on: () => {} },
        start: async () => void calls.push(`start ${number}`),
        stop: () => new Promise(() => void calls.push(`stop ${number}`)),
      };
    },
  }));
  const newController = () => ({ scriptURL: 'http://lab.test/api-worker.js' });
  const serviceWorker = Object.assign(new EventTarget(), {
    controller: newController(),
    getRegistration: async () => {},
    getRegistrations: async () => [],
  });
  vi.stubGlobal('navigator', { serviceWorker });
  const { startMsw } = await import('./msw.ts');
  const inCharge = await startMsw({ url: '/api-worker.js', scope: '/' }, ROOT, echo);
  const update = () => {
    serviceWorker.controller = newController();
    serviceWorker.dispatchEvent(new Event('controllerchange'));
  };
  return { calls, handlers, inCharge: inCharge!, update };
};

it('given MSW, when an update of the service worker takes over, then MSW is stopped and started again', async () => {
  const { calls, inCharge, update } = await start();
  update();
  await expect.poll(inCharge).toBe(true);
  expect(calls).toEqual(['start 1', 'stop 1', 'start 2']);
});

it('given a body in the header, when MSW runs the handler, then the API reads that body, and MSW gets bytes to send', async () => {
  const { handlers } = await start();
  const headers = { 'X-Failover-Lab-Body': Buffer.from('"Zürich"').toString('base64') };
  const request = new Request(`${ROOT}/faults`, { method: 'POST', headers });
  const result = await handlers[0].run({ request, requestId: '1' });
  expect(result?.response?.body).toEqual(new TextEncoder().encode('"Zürich"').buffer);
  // As MSW reads it in WebKit.
  expect(await result?.response?.clone().text()).toBe('"Zürich"');
});
