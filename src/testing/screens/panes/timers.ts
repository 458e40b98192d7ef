/** Replaces real time with fake timers, so that the page renders the same on a busy computer. */
import { readFileSync } from 'node:fs';
import { vi } from 'vitest';
import { settled } from '../../../simulation/worker/testing/hand-clock.ts';

/** The longest timer that runs. Shorter ones defer work; longer ones hide a notice or retry. */
const LONGEST_MS = 900;

const fetchPublic = async (address: string | URL) => {
  const text = readFileSync(`public${new URL(address, 'http://lab.test/').pathname}`, 'utf8');
  return {
    ok: true,
    text: async () => text,
    json: async (): Promise<unknown> => JSON.parse(text),
    blob: async () => new Blob([text]),
  };
};

export const holdTimers = () => {
  vi.useFakeTimers({
    now: new Date(2025, 0, 15, 12),
    toFake: [
      'Date',
      'performance',
      'setInterval',
      'clearInterval',
      'requestAnimationFrame',
      'cancelAnimationFrame',
    ],
  });
  // The real ones would respond at unpredictable times.
  vi.stubGlobal('indexedDB', undefined);
  vi.stubGlobal('fetch', fetchPublic);
  const due = new Set<{ run: () => void; ms: number }>();
  vi.stubGlobal('setTimeout', (run: () => void, ms = 0) => {
    const timer = { run, ms };
    if (ms <= LONGEST_MS) due.add(timer);
    return timer;
  });
  vi.stubGlobal('clearTimeout', (timer: never) => due.delete(timer));
  return {
    areDue: () => due.size > 0,
    /** Runs the timers, shortest first, until none is left. */
    runAll: async () => {
      for (await settled(); due.size > 0; await settled()) {
        const [first] = [...due].toSorted((a, b) => a.ms - b.ms);
        due.delete(first);
        first.run();
      }
    },
  };
};

export type Timers = ReturnType<typeof holdTimers>;
