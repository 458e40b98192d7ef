import { MutationObserver, QueryClient } from '@tanstack/react-query';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createDatacenterStore, type DatacenterState } from '../../console/store/datacenter-store.ts';
import { reloadAfterFailedChunk } from './failed-chunk.ts';

const reload = vi.fn<() => void>();

/** A page that has just been loaded, with its own listeners. */
const loadPage = () => {
  const window = new EventTarget();
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  vi.stubGlobal('dispatchEvent', window.dispatchEvent.bind(window));
  const lab = { store: createDatacenterStore(), queries: new QueryClient() };
  const set = (state: object) => lab.store.setState(state as Partial<DatacenterState>);
  set({ datacenter: { name: 'Reference' }, status: { kind: 'live', notice: null } });
  reloadAfterFailedChunk(lab);
  return { ...lab, set };
};

const failChunk = async () => {
  dispatchEvent(new Event('vite:preloadError'));
  await new Promise(setImmediate);
};

const serverDoes = (work: () => unknown) =>
  vi.stubGlobal('fetch', async () => {
    work();
    return new Response();
  });

const fail = () => {
  throw new TypeError('Refused');
};

beforeEach(() => {
  sessionStorage.clear();
  reload.mockClear();
  vi.spyOn(location, 'reload').mockImplementation(reload);
  serverDoes(() => {});
});
afterEach(() => vi.unstubAllGlobals());

it('given chunks that fail before and after a reload, then the page is reloaded only once', async () => {
  loadPage();
  await Promise.all([failChunk(), failChunk()]);
  loadPage();
  await failChunk();
  expect(reload).toHaveBeenCalledOnce();
});

it.each<[string, (page: ReturnType<typeof loadPage>) => unknown]>([
  ['typed text', () => dispatchEvent(new Event('input'))],
  ['a dropped file', () => dispatchEvent(new Event('drop'))],
  ['text typed while the server is asked', () => serverDoes(() => dispatchEvent(new Event('input')))],
  ['a draft', () => addEventListener('beforeunload', (event) => event.preventDefault())],
  ['a running drill', ({ set }) => set({ exercise: { kind: 'drill' } })],
  ['a view of the past', ({ set }) => set({ past: {} })],
  ['writes that are not stored', ({ set }) => set({ status: { kind: 'live', notice: 'No disk space.' } })],
  [
    'an action on its way',
    ({ queries }) => void new MutationObserver(queries, { mutationFn: () => new Promise(() => {}) }).mutate(),
  ],
  ['no server', () => serverDoes(fail)],
  ['blocked storage', () => vi.stubGlobal('sessionStorage', { getItem: () => null, setItem: fail })],
])('given %s, when a chunk fails, then the page is not reloaded', async (_, arrange) => {
  arrange(loadPage());
  await failChunk();
  expect(reload).not.toHaveBeenCalled();
});
