import { windowLockOf } from '../../protocol/messages.ts';

/**
 * Holds a Web Lock while this window is open. The worker waits for the same lock, so it notices when the window closes.
 * Resolves to null if there are no locks (plain HTTP); then the worker sends pings.
 */
export const holdWindowLock = (locks: Pick<LockManager, 'request'> | null): Promise<string | null> => {
  if (!locks) return Promise.resolve(null);
  const name = windowLockOf(new URL('.', document.baseURI).pathname, crypto.randomUUID());
  return new Promise((resolve) => {
    const held = () => {
      resolve(name);
      return new Promise<void>(() => {});
    };
    locks.request(name, held).catch(() => resolve(null));
  });
};
