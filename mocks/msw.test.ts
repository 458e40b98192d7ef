import { afterEach, expect, it, vi } from 'vitest';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.doUnmock('msw/browser');
  vi.resetModules();
});

/** Starts `msw.ts` with a fake `setupWorker`, whose `stop` never ends, as with a service worker that was replaced. */
const start = async () => {
  const calls: string[] = [];
  let count = 0;
  vi.doMock('msw/browser', () => ({
    defaultNetworkOptions: { sources: [] },
    setupWorker: () => {
      const number = (count += 1);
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
    getRegistrations: async () => [],
  });
  vi.stubGlobal('navigator', { serviceWorker });
  const page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  const { startMsw } = await import('./msw.ts');
  const inCharge = await startMsw({ url: 'http://lab.test/api-worker.js', scope: '/' }, []);
  const update = () => {
    serviceWorker.controller = newController();
    serviceWorker.dispatchEvent(new Event('controllerchange'));
  };
  return { calls, page, inCharge: inCharge!, update };
};

it('given MSW, when an update of the service worker takes over, then MSW is stopped and started again', async () => {
  const { calls, inCharge, update } = await start();
  update();
  await expect.poll(inCharge).toBe(true);
  expect(calls).toEqual(['start 1', 'stop 1', 'start 2']);
});

it("given no server, when MSW's search for an update fails, then only that rejection is handled", async () => {
  const { page } = await start();
  const isReported = (reason: Error) =>
    page.dispatchEvent(Object.assign(new Event('unhandledrejection', { cancelable: true }), { reason }));
  expect(isReported(new TypeError('Script http://lab.test/api-worker.js load failed'))).toBe(false);
  expect(isReported(new TypeError('Failed to fetch'))).toBe(true);
});
