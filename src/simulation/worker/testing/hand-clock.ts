import type { Clock } from '../environment.ts';

type Timer = { at: number; order: number; run: () => void };

/** A manual clock. `turn` advances it and runs due timers; `spend` advances it without running any, as busy work would. */
export type HandClock = Clock & { turn: (ms: number) => void; spend: (ms: number) => void };

export const createHandClock = (): HandClock => {
  let now = 0;
  let order = 0;
  let timers: Timer[] = [];
  return {
    now: () => now,
    schedule: (run, ms) => {
      const timer = { at: now + ms, order: order++, run };
      timers.push(timer);
      return () => {
        timers = timers.filter((it) => it !== timer);
      };
    },
    spend: (ms) => {
      now += ms;
    },
    turn: (ms) => {
      const end = now + ms;
      for (;;) {
        const [next] = timers.toSorted((a, b) => a.at - b.at || a.order - b.order);
        if (!next || next.at > end) break;
        timers = timers.filter((it) => it !== next);
        now = Math.max(now, next.at);
        next.run();
      }
      now = Math.max(now, end);
    },
  };
};

/** Resolves after all pending promise callbacks have run. */
export const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
