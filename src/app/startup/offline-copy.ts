/**
 * Fetches all files of the build in the background, so that the console keeps working without its server. Nothing that is
 * fetched here is run: the page imports a chunk only when it is about to be shown.
 */
import { pause } from '../../lib/browser/retries.ts';
import type { CopyRequest } from '../../simulation/protocol/offline-copy.ts';
import { savesData } from '../../simulation/worker/client/saves-data.ts';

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

/** Resolves when the copy is complete. A browser that is set to save data copies only the page. */
export const makeOfflineCopy = async (): Promise<void> => {
  // To stop the server, the user has to turn to another window.
  const later = Promise.race([pause(START_AFTER_MS), next(window, 'blur')]);
  // With the browser's own cache, a copy of the page is usually enough for a reload.
  await copyInServiceWorker('page');
  if (savesData()) return;
  await later;
  await copyInServiceWorker('all');
  performance.mark('all files copied');
};
