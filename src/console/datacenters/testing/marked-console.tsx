/** The real worker, API and export code on a user's datacenter in which every name contains a marker. */
import { QueryClientProvider } from '@tanstack/react-query';
import { render } from '@testing-library/react';
import { readFileSync } from 'node:fs';
import { Suspense, type ReactNode } from 'react';
import { createApiFetch } from '../../../../mocks/handlers.ts';
import { ClientProvider, createQueryClient } from '../../api-hooks/client.tsx';
import { RunActionProvider } from '../../api-hooks/run-action.tsx';
import { LIVE } from '../../../simulation/protocol/frames.ts';
import { savedFile } from '../../../simulation/replay/files/to-saved-file.ts';
import { DatacenterProvider } from '../../store/hooks.tsx';
import { NoticesProvider } from '../../ui/layout/notices.tsx';
import { CircumstancesProvider } from '../../ui/loading/report.ts';
import { createLab } from '../../../simulation/worker/testing/lab.ts';
import { lazyFiles } from '../lazy-files.ts';
import { openTab } from './browser.ts';
import { FILE_HOOKS } from '../../../learn/pages/file-hooks.ts';

export const MARK = /zqx|172\.29\./i;

const BASE = new URL('http://lab.test/');
const unused = () => Promise.reject(new Error('not part of these tests'));

/** Returns the two-node sample with marked names and addresses, and `more` fields. */
const markedFile = (more: object): string => {
  const text = readFileSync('public/datacenters/two-node.json', 'utf8');
  const names = new Set(
    Array.from(text.matchAll(/"(?:name|model|family|description|seed)": "(.*?)"/g), ([, it]) => it),
  );
  const file: unknown = JSON.parse(text.replaceAll('10.10.', '172.29.'), (_, value: unknown) =>
    typeof value === 'string' && names.has(value) ? `zqx${value}` : value,
  );
  return JSON.stringify({ ...(file as object), ...more });
};

/** By default, the datacenter counts as having real names. */
export const openMarkedConsole = async (more: object = { realNames: true }) => {
  const tab = await openTab(await createLab());
  const { link, store } = tab;
  const files = lazyFiles(link, store, BASE, FILE_HOOKS);
  const opened = await (await files()).openFile(new Blob([markedFile(more)]), false);
  if (!opened.ok) throw new Error(opened.message);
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
  const apiFetch = (path: string, init?: RequestInit) => tab.until(inPage(path, init));
  const show = (view: ReactNode) =>
    render(
      <CircumstancesProvider value={() => ({ datacenter: store.getState().datacenter })}>
        <DatacenterProvider store={store}>
          <QueryClientProvider client={createQueryClient()}>
            <ClientProvider client={{ apiFetch, view: LIVE, run: store.getState().datacenter!.run }}>
              <NoticesProvider>
                <RunActionProvider onProblem={() => {}}>
                  <Suspense>{view}</Suspense>
                </RunActionProvider>
              </NoticesProvider>
            </ClientProvider>
          </QueryClientProvider>
        </DatacenterProvider>
      </CircumstancesProvider>,
    );
  return { ...tab, later: files, show };
};
