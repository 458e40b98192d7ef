import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { watchHeartbeat } from './heartbeat.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe('a worker that does not answer a request', () => {
  it.each([
    { vms: 16, silentMs: 900, steps: [] },
    { vms: 16, silentMs: 3_000, steps: ['asked', 'lost'] },
    { vms: 8_000, silentMs: 3_000, steps: [] },
    { vms: 25_000, silentMs: 10_000, steps: [] },
    { vms: 25_000, silentMs: 26_000, steps: ['asked', 'lost'] },
  ])(
    'given $vms virtual machines, when $silentMs ms pass, then it was $steps',
    ({ vms, silentMs, steps }) => {
      const taken = new Set<string>();
      watchHeartbeat({
        page: {
          now: () => Date.now(),
          every: (act, ms) => void setInterval(act, ms),
          after: (act, ms) => void setTimeout(act, ms),
          isVisible: () => true,
          onVisibility: () => {},
        },
        ask: () => taken.add('asked'),
        lost: () => taken.add('lost'),
        vms: () => vms,
      }).sent();
      vi.advanceTimersByTime(silentMs);
      expect([...taken]).toEqual(steps);
    },
  );
});
