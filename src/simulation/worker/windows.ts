/**
 * Keeps track of the open windows. A worker is not told when a window closes, so each window holds a Web Lock while it
 * is open. If there are no locks, or if the browser froze a window, the worker notices that its pings are not answered.
 */
import type { FromWorker } from '../protocol/messages.ts';
import type { Clock, Locks, Port } from './environment.ts';

const PING_EVERY_MS = 5_000;
/** A window that was silent for this many rounds counts as frozen; the ping in its queue wakes it later. */
const MAX_SILENT_ROUNDS = 3;

type Window = {
  port: Port;
  lock: string | null;
  isVisible: boolean;
  /** Number of pings since the last message from this window. */
  silent: number;
  /** Whether the window has received its welcome message. */
  greeted: boolean;
  /** Whether its next frame must be a full one, because it has none yet or missed one. */
  needsFull: boolean;
};

export type Windows = {
  hello: (port: Port, lock: string | null, isVisible: boolean) => void;
  look: (port: Port, isVisible: boolean) => void;
  heard: (port: Port) => void;
  bye: (port: Port) => void;
  of: (port: Port) => Window | undefined;
  /** The windows that can receive frames: neither closed nor frozen. */
  awake: () => Window[];
  /** Whether at least one window is visible. */
  areSeen: () => boolean;
  broadcast: (message: FromWorker) => void;
};

export const createWindows = (clock: Clock, locks: Locks | null, changed: () => void): Windows => {
  const windows = new Map<Port, Window>();
  const watched = new Set<string>();
  let pinging = false;

  const isAwake = (window: Window) => window.silent < MAX_SILENT_ROUNDS;

  const remove = (window: Window) => {
    if (windows.get(window.port) !== window) return;
    windows.delete(window.port);
    changed();
  };

  const watch = (name: string) => {
    if (!locks || watched.has(name)) return;
    watched.add(name);
    // The lock is granted once the window has released it, so the window is gone.
    const gone = () => {
      watched.delete(name);
      for (const window of windows.values()) if (window.lock === name) remove(window);
    };
    // Shared mode, because a suspended worker keeps its locks, and must not be mistaken for an open window.
    void locks.request(name, { mode: 'shared' }, gone).catch(() => watched.delete(name));
  };

  const ping = () => {
    for (const window of windows.values()) {
      if (!isAwake(window)) continue;
      window.silent += 1;
      if (isAwake(window)) window.port.postMessage({ type: 'ping' });
      // A frozen window is kept only if it holds a lock. Otherwise it looks the same as a closed one.
      else if (window.lock === null) remove(window);
      else changed();
    }
    pinging = false;
    keepPinging();
  };

  const keepPinging = () => {
    if (pinging || windows.size === 0) return;
    pinging = true;
    clock.schedule(ping, PING_EVERY_MS);
  };

  return {
    hello: (port, lock, isVisible) => {
      windows.set(port, { port, lock, isVisible, silent: 0, greeted: false, needsFull: true });
      if (lock !== null) watch(lock);
      keepPinging();
      changed();
    },
    heard: (port) => {
      const window = windows.get(port);
      if (!window) return;
      const woken = !isAwake(window);
      window.silent = 0;
      if (!woken) return;
      window.needsFull = true;
      changed();
    },
    bye: (port) => {
      const window = windows.get(port);
      if (window) remove(window);
    },
    look: (port, isVisible) => {
      const window = windows.get(port);
      if (!window) return;
      window.isVisible = isVisible;
      changed();
    },
    of: (port) => windows.get(port),
    awake: () => [...windows.values()].filter(isAwake),
    areSeen: () => [...windows.values()].some((window) => isAwake(window) && window.isVisible),
    broadcast: (message) => {
      for (const window of windows.values()) if (isAwake(window)) window.port.postMessage(message);
    },
  };
};
