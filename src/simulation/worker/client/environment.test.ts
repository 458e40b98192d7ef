import { expect, it, onTestFinished, vi } from 'vitest';
import { createLocks } from '../testing/locks.ts';
import { browserEnvironment } from './environment.ts';
import type { StartWorker } from './worker-end.ts';

it('given a page that has lost its lock in the back-forward cache, when it is shown again, then it connects with a new lock and is reloaded', async () => {
  const [window, locks, reload] = [new EventTarget(), createLocks(), vi.fn<() => void>()];
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('window', window);
  vi.stubGlobal('document', Object.assign(new EventTarget(), { baseURI: 'http://lab.test/deep/index.html' }));
  vi.stubGlobal('location', { reload });
  vi.stubGlobal('navigator', {
    locks: { request: (name: string, held: () => void) => locks.request(name, {}, held) },
  });
  const show = (persisted: boolean) =>
    window.dispatchEvent(Object.assign(new Event('pageshow'), { persisted }));
  const page = browserEnvironment(vi.fn<StartWorker>());
  const connectedWith: Promise<string | null>[] = [];
  page.onThaw(() => connectedWith.push(page.lock()));

  show(false);
  expect(reload).not.toHaveBeenCalled();
  locks.release((await page.lock())!);
  show(true);

  const names = await Promise.all(connectedWith);
  expect(names).toEqual([expect.stringMatching(/^failover-lab window \/deep\/ \S+$/)]);
  expect(await locks.query()).toMatchObject({ held: [{ name: names[0] }] });
  expect(reload).toHaveBeenCalledOnce();
});
