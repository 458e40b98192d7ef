/** The whole console on the real worker and API, without a browser. Each window has its own store and query cache. */
import { act, cleanup, render } from '@testing-library/react';
import { beforeAll, beforeEach, vi } from 'vitest';
import { createApiFetch } from '../../../mocks/handlers.ts';
import { App } from '../../app/app.tsx';
import { lazyFiles } from '../../console/datacenters/lazy-files.ts';
import { openTab, type Tab, type Worker } from '../../console/datacenters/testing/browser.ts';
import { createQueryClient } from '../../console/api-hooks/client.tsx';
import { savedFile } from '../../simulation/replay/files/to-saved-file.ts';
import { stubDatabases } from '../../simulation/replay/files/testing/databases.ts';
import { writeStored } from '../../console/ui/stored.ts';
import { FILE_HOOKS } from '../../learn/pages/file-hooks.ts';

const BASE = new URL('http://lab.test/');
const unused = () => Promise.reject(new Error('not part of these tests'));

/** How many idle turns count as settled: a response can trigger another request, and each takes a turn of the timers. */
const QUIET_TURNS = 4;

/** Selectors of background work other than requests. */
const AT_WORK =
  '[aria-label^="Running the history"], [aria-label="Progress of the analysis"], [aria-label="Failures played"], [aria-label="Progress of the table"]';

/** Stubs element sizes so that lists, pictures and charts render, and clears browser storage before each test. */
export const setUpPage = () => {
  beforeAll(() => {
    const { prototype } = HTMLElement;
    const box = new DOMRect(0, 0, 400, 200);
    const chartOrPane = (ofChart: number, ofPane: number) =>
      function size(this: HTMLElement) {
        return this.classList.contains('recharts-responsive-container') ? ofChart : ofPane;
      };
    vi.spyOn(prototype, 'clientWidth', 'get').mockImplementation(chartOrPane(box.width, 1_400));
    vi.spyOn(prototype, 'clientHeight', 'get').mockImplementation(chartOrPane(box.height, 480));
    vi.spyOn(prototype, 'getBoundingClientRect').mockReturnValue(box);
  });
  beforeEach(() => {
    stubDatabases();
    // The page also caches this setting in memory, and the tests click through the periods.
    writeStored('failover-lab.load-period', null);
    localStorage.clear();
  });
};

/** Builds the store, query client, API and files that a page starts with. */
export const labOf = ({ link, store, until }: Tab) => {
  const environment = {
    link,
    base: BASE,
    readScenario: unused,
    openOther: unused,
    planCost: unused,
    proveCauses: unused,
    openApi: unused,
    savedFile: async (...saved: Parameters<typeof savedFile>) => savedFile(...saved),
  };
  const inPage = createApiFetch(environment);
  const fetch = (path: string, init?: RequestInit) => until(inPage(path, init));
  return {
    store,
    queries: createQueryClient(),
    api: { fetch, mode: () => 'page' as const },
    files: lazyFiles(link, store, BASE, FILE_HOOKS),
  };
};

export const openWindow = async (worker: Worker, address: string) => {
  const lab = labOf(await openTab(worker));
  const { queries } = lab;
  worker.clock.turn(100);
  history.replaceState(null, '', address);
  render(<App lab={lab} />);
  const isBusy = () => queries.isFetching() > 0 || document.querySelector(AT_WORK) !== null;
  /** Resolves when the last frame is rendered and no request is pending. */
  const settle = async () => {
    for (let quiet = 0; quiet < QUIET_TURNS; quiet = isBusy() ? 0 : quiet + 1)
      await act(async () => {
        worker.clock.turn(100);
        await new Promise((resolve) => setTimeout(resolve));
      });
  };
  await settle();
  const go = (to: string) => {
    history.replaceState(null, '', to);
    act(() => void dispatchEvent(new HashChangeEvent('hashchange')));
    return settle();
  };
  const close = () => {
    cleanup();
    queries.clear();
    // Spies retain each measured element, and with it the whole page.
    vi.clearAllMocks();
  };
  return { settle, go, close };
};

export type OpenWindow = Awaited<ReturnType<typeof openWindow>>;
