/** Starts the management API with the console's own handling of files and stored datacenters. */
import type { QueryClient } from '@tanstack/react-query';
import { downloadJson } from '../../lib/browser/download.ts';
import { startApi as startHandlers, type StartedApi } from '../../../mocks/browser.ts';
import type { HeldWrites } from '../../lib/browser/held-writes.ts';
import type { Link } from '../../simulation/worker/client/link.ts';
import type { DatacenterStore } from '../../console/store/datacenter-store.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { makeOfflineCopy } from './offline-copy.ts';
import { linkErrorOr, openOtherWith } from './open-other.ts';
import { prepareAnswers } from './prepare-answers.ts';
import { persistAfterFirstAction } from './persistent-storage.ts';
import { SLOTS } from '../parts.tsx';

const NOT_SAVED_ERROR = {
  ok: false,
  error: 'storage-failed',
  message: 'The history that stopped could not be kept in My datacenters, so it was not deleted.',
  next: 'Save it to a file, then open another datacenter.',
} as const;

type ApiContext = { base: URL; files: LazyFiles; store: DatacenterStore; queries: QueryClient };

const holdPrivateWork = (store: DatacenterStore, writes: HeldWrites): void => {
  const check = () => store.getState().isPrivate && writes.holdAll();
  store.subscribe(check);
  check();
};

export const startApi = async (
  link: Link,
  { base, files, store, queries }: ApiContext,
): Promise<StartedApi> => {
  if (globalThis.heldWrites) holdPrivateWork(store, globalThis.heldWrites);
  const startAgain: Link['startAgain'] = async (keepSetup) => {
    if (store.getState().status.kind !== 'crashed') return link.startAgain(keepSetup);
    return files()
      .then(({ mine }) => mine.startAgainAndKeep(keepSetup))
      .catch(linkErrorOr(NOT_SAVED_ERROR));
  };
  const api = await startHandlers({
    link: { ...link, startAgain },
    base,
    readScenario: async (file) =>
      (await import('../../simulation/replay/files/client.ts')).askFiles('check', [file]),
    openOther: openOtherWith(files),
    savedFile: async (...saved) =>
      (await import('../../simulation/replay/files/to-saved-file.ts')).savedFile(...saved),
    planCost: SLOTS.planCost!,
    proveCauses: async (...args) =>
      (await import('../../simulation/what-if/client.ts')).causesOfSaved(...args),
    openApi: () => downloadJson(new URL('openapi.json', base)) as Promise<Record<string, unknown>>,
  });
  prepareAnswers(link, store, queries).catch(() => {});
  makeOfflineCopy().catch(() => {});
  return { ...api, fetch: persistAfterFirstAction(api.fetch, navigator.storage) };
};
