/**
 * Fetches all files of the build in the background, so that the console keeps working without its server. Nothing that is
 * fetched here is run: the page imports a chunk only when it is about to be shown.
 */
import { pause } from '../../lib/browser/retries.ts';
import type { CopyRequest, FileList } from '../../protocol/offline-copy.ts';
import { savesData } from '../../worker/client/saves-data.ts';

/** Leaves the network and the processor to the start of the console and to the first click. */
const START_AFTER_MS = 8_000;
/** An incomplete copy is continued after a pause, which doubles up to this length. */
const MAX_PAUSE_MS = 30_000;
/** A service worker can be stopped while it copies, and then never replies. */
const REPLY_TIMEOUT_MS = 120_000;

const next = (target: EventTarget, type: string) =>
  new Promise<void>((resolve) => target.addEventListener(type, () => resolve(), { once: true }));

/** Repeats an attempt until it resolves to true, for as long as the page is open. */
const untilDone = async (attempt: () => Promise<boolean>): Promise<void> => {
  for (let ms = 1_000; !(await attempt().catch(() => false)); ms = Math.min(2 * ms, MAX_PAUSE_MS))
    await Promise.race([pause(ms), next(window, 'online')]);
};

/** Waits for a service worker to be active. Rejects where there are none: without https, or where site data is blocked. */
const copyInServiceWorker = async (copy: CopyRequest['copy']): Promise<void> => {
  const registration = await navigator.serviceWorker.ready;
  await untilDone(
    () =>
      new Promise((resolve) => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = ({ data }) => resolve(data === true);
        registration.active!.postMessage({ copy, script: import.meta.url } satisfies CopyRequest, [port2]);
        void pause(REPLY_TIMEOUT_MS).then(() => resolve(false));
      }),
  );
};

/** Fills the browser's HTTP cache, which keeps the chunks because their names contain a hash. */
const copyInPage = async (base: URL): Promise<void> => {
  let missing: string[] | undefined;
  const isFetched = async (file: string) => {
    const response = await fetch(new URL(file, base), { priority: 'low' });
    await response.blob();
    return response.ok;
  };
  await untilDone(async () => {
    missing ??= ((await (await fetch(new URL('files.json', base))).json()) as FileList).files;
    // One at a time: browsers open six connections to a server, and a chunk that is needed now must not wait.
    for (const file of missing.splice(0))
      if (file.startsWith('assets/') && !(await isFetched(file).catch(() => false))) missing.push(file);
    return missing.length === 0;
  });
};

const hasServiceWorker = async () => Boolean((await navigator.serviceWorker.getRegistration())?.active);

/** Resolves to true when the copy is complete, or at once to false if the browser is set to save data. */
export const makeOfflineCopy = async (base: URL): Promise<boolean> => {
  // With the browser's own cache, a copy of the page is usually enough for a reload.
  const page = copyInServiceWorker('page').catch(() => {});
  if (savesData()) return false;
  // To stop the server, the user has to turn to another window.
  await Promise.race([pause(START_AFTER_MS), next(window, 'blur')]);
  // On a bad network, the service worker may arrive only later.
  const inServiceWorker = page.then(() => copyInServiceWorker('all')).catch(() => {});
  await ((await hasServiceWorker().catch(() => false)) ? inServiceWorker : copyInPage(base));
  performance.mark('all files copied');
  return true;
};
