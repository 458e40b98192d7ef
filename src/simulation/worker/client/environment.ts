import { holdWindowLock } from './window-lock.ts';
import type { StartWorker } from './worker-end.ts';

/** What the link to the worker needs from the page. Tests replace it. */
export type LinkEnvironment = {
  startWorker: StartWorker;
  /** Resolves to the name of the lock that this window holds, or to null if there are no locks. */
  lock: () => Promise<string | null>;
  now: () => number;
  every: (run: () => void, ms: number) => void;
  after: (run: () => void, ms: number) => void;
  isVisible: () => boolean;
  /**
   * Calls `run` when the page is closed or frozen. It may return later; if it was the only one, the simulation is
   * paused until then.
   */
  onHide: (run: () => void) => void;
  /**
   * Calls `run` when the page was frozen or in the back-forward cache and is active again. The worker may have removed
   * it meanwhile. A page from that cache is also reloaded, as it is in browsers that do not keep it there.
   */
  onThaw: (run: () => void) => void;
  onVisibility: (run: (isVisible: boolean) => void) => void;
};

export const browserEnvironment = (startWorker: StartWorker): LinkEnvironment => {
  let lock: Promise<string | null> | null = null;
  return {
    startWorker,
    lock: () => (lock ??= holdWindowLock('locks' in navigator ? navigator.locks : null)),
    now: () => performance.now(),
    every: (run, ms) => void setInterval(run, ms),
    after: (run, ms) => void setTimeout(run, ms),
    isVisible: () => document.visibilityState === 'visible',
    onHide: (run) => {
      window.addEventListener('pagehide', run);
      document.addEventListener('freeze', run);
    },
    onThaw: (run) => {
      window.addEventListener('pageshow', ({ persisted }) => {
        if (!persisted) return;
        // WebKit has released the lock. The page needs a new one if the user declines the reload to keep some input.
        lock = null;
        run();
        // Pages opened since may have stored progress and drafts unknown to this one, or may have been a newer version.
        location.reload();
      });
      document.addEventListener('resume', run);
    },
    onVisibility: (run) =>
      document.addEventListener('visibilitychange', () => run(document.visibilityState === 'visible')),
  };
};
