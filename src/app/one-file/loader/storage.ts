/** In a local file, keeps real names and entered money out of the browser's storage until the user agrees: see `HeldWrites`. */
import { HeldWrites } from '../../../lib/browser/held-writes.ts';
import { readStored, writeStored } from '../../../console/ui/stored.ts';

const AGREED = 'storage agreed';

/** Preferences say nothing about a datacenter. Progress does, because it has the titles of drills and agendas. */
const NEVER_PRIVATE = /^(ui\.|failover-lab consent )/;

/** A presenter's figures are private, whichever datacenter is open. */
const ALWAYS_PRIVATE = /^story-amounts:/;

/** Runs before the script of each worker. The app's own listeners never see the message. */
const AWAIT_CONSENT = `globalThis.storageConsent = new Promise((resolve) =>
  addEventListener('message', (event) => {
    if (event.data !== '${AGREED}') return;
    event.stopImmediatePropagation();
    globalThis.storageConsent = undefined;
    resolve();
  }),
);`;

/** The workers that wait for the user to agree, or null if nothing needs consent. */
let waiting: Set<Worker> | null = null;

export const workerPrelude = (): string => (waiting ? AWAIT_CONSENT : '');

export const notifyOfConsent = (worker: Worker): void => void waiting?.add(worker);

const holdLocalStorage = (writes: HeldWrites): void => {
  // oxlint-disable-next-line typescript/unbound-method -- Both are called on their storage below.
  const { getItem, setItem } = Storage.prototype;
  const held = new Map<string, string>();
  Storage.prototype.getItem = function (key) {
    return (this === localStorage ? held.get(key) : undefined) ?? getItem.call(this, key);
  };
  Storage.prototype.setItem = function (key, value) {
    if (this !== localStorage || NEVER_PRIVATE.test(key) || !writes.mustHold(ALWAYS_PRIVATE.test(key)))
      return setItem.call(this, key, value);
    held.set(key, value);
    writes.hold(key, () => {
      setItem.call(this, key, value);
      held.delete(key);
    });
  };
};

/**
 * Records the consent as an empty database. Chromium writes local storage seconds after IndexedDB, so a crash could keep
 * the work and lose a consent that is only there.
 */
const storeConsent = (key: string): Promise<void> =>
  new Promise((resolve, reject) => {
    const request = indexedDB.open(key);
    request.addEventListener('success', () => resolve(request.result.close()));
    request.addEventListener('error', () =>
      reject(request.error ?? new Error('The consent was not stored.')),
    );
  });

/** WebKit may keep only local storage when it quits. A sandboxed frame has neither. */
const hasAgreed = async (key: string): Promise<boolean> => {
  try {
    return readStored(key) === true || (await indexedDB.databases()).some(({ name }) => name === key);
  } catch {
    return false;
  }
};

export const guardPrivateData = async (): Promise<void> => {
  const key = `failover-lab consent ${new URL(document.baseURI).pathname}`;
  if (location.protocol.startsWith('http') || (await hasAgreed(key))) return;
  waiting = new Set();
  const writes = new HeldWrites(async () => {
    await storeConsent(key);
    writeStored(key, true);
    for (const worker of waiting ?? []) worker.postMessage(AGREED);
    waiting = null;
  });
  globalThis.heldWrites = writes;
  holdLocalStorage(writes);
  addEventListener('beforeunload', (event) => writes.held() !== 'nothing' && event.preventDefault());
};
