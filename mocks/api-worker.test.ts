/** The service worker relies on private parts of MSW's worker script, which an update of MSW may change. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { startServiceWorker } from './testing/fake-service-worker.ts';

it("given the names that the service worker takes from MSW's script, then the installed version defines each, and the decision lists it", () => {
  const names = readFileSync('src/app/service-worker/api.ts', 'utf8').match(
    /(?<=^declare const )(?!self)\w+/gm,
  )!;
  const decision = readFileSync('docs/decisions/0003-the-api-answers-in-the-page-when-it-must.md', 'utf8');
  const { typeOf } = startServiceWorker();
  expect(names.filter((name) => typeOf(name) === 'undefined' || !decision.includes(`\`${name}\``))).toEqual(
    [],
  );
});

it('given two consoles, when each sends a request, then each answers its own', async () => {
  const { openConsole, request } = startServiceWorker();
  const pages = [await openConsole('first'), await openConsole('second', 'hidden')];
  for (const page of pages) expect(await (await request(page)).text()).toBe(page.id);
});

it('given no console, when a page sends a request, then it gets 503', async () => {
  const { openPage, request } = startServiceWorker();
  expect((await request(openPage('manual'))).status).toBe(503);
});

it('given the only console, when it restarts MSW, then the worker stays registered and remembers the console', async () => {
  const { openConsole, post, request, unregister, storedPageIds } = startServiceWorker();
  const page = await openConsole('console');
  await Promise.all([post(page, 'CLIENT_CLOSE'), post(page, 'MOCK_ACTIVATE')]);
  expect(await (await request(page)).text()).toBe('console');
  expect(await storedPageIds()).toEqual(['console']);
  await post(page, 'CLIENT_CLOSE');
  expect(await storedPageIds()).toEqual([]);
  expect(unregister).not.toHaveBeenCalled();
});

it('given a hidden console, when a page of the manual or a new tab sends a request, then the console answers', async () => {
  const { openConsole, openPage, request } = startServiceWorker();
  const manual = openPage('manual');
  await openConsole('hidden', 'hidden');
  for (const from of [manual, null]) expect(await (await request(from)).text()).toBe('hidden');
  await openConsole('visible');
  expect(await (await request(manual)).text()).toBe('visible');
});

it('given a console, when a form is submitted to the API, then the console does not get it', async () => {
  const { openConsole, request } = startServiceWorker();
  await openConsole('console');
  expect((await request(null, { method: 'POST' })).status).toBe(503);
});

it('given a console, when it sends a body, then MSW gets the request as it is', async () => {
  const { openConsole, request } = startServiceWorker();
  const page = await openConsole('console');
  await request(page, { method: 'POST', body: new Uint8Array(70_000), headers: { Accept: 'text/plain' } });
  const { payload } = page.messages.find(({ type }) => type === 'REQUEST')!;
  expect([payload.body?.byteLength, payload.headers]).toEqual([70_000, { accept: 'text/plain' }]);
});
