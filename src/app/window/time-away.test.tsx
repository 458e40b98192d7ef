import { act, cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Frame } from '../../simulation/protocol/frames.ts';
import { LIVE } from '../../simulation/protocol/frames.ts';
import {
  applyFrame,
  createDatacenterStore,
  type DatacenterStore,
} from '../../console/store/datacenter-store.ts';
import { DatacenterProvider } from '../../console/store/hooks.tsx';
import { NoticeBar } from '../../console/ui/layout/notice-lines.tsx';
import { NoticesProvider } from '../../console/ui/layout/notices.tsx';
import { useTimeAway } from './time-away.ts';

const MINUTE = 60_000;

const frame = (at: number, mode: 'playing' | 'paused'): Frame => ({
  ...LIVE,
  seq: 1,
  full: true,
  at,
  transport: { mode, speed: 1, reached: 1 },
  changed: {},
  removed: {},
  events: [],
  datacenter: null,
});

const look = (state: 'hidden' | 'visible') =>
  act(() => {
    vi.spyOn(document, 'visibilityState', 'get').mockReturnValue(state);
    document.dispatchEvent(new Event('visibilitychange'));
  });

function Away() {
  useTimeAway();
  return null;
}

/** Leaves at the first second, and comes back to a clock that stands at `at`. */
const comeBack = (store: DatacenterStore, mode: 'playing' | 'paused', awayMs: number, at: number) => {
  act(() => void applyFrame(store, frame(1_000, mode)));
  look('hidden');
  vi.setSystemTime(Date.now() + awayMs);
  look('visible');
  act(() => void applyFrame(store, frame(at, mode)));
};

describe('coming back to a window', () => {
  let store: DatacenterStore;
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['Date'] });
    store = createDatacenterStore();
    render(
      <DatacenterProvider store={store}>
        <NoticesProvider>
          <Away />
          <NoticeBar />
        </NoticesProvider>
      </DatacenterProvider>,
    );
  });
  afterEach(() => {
    cleanup();
    vi.useRealTimers();
    vi.restoreAllMocks();
  });

  it('given a clock that stood still, when a person comes back, then that is said, and for how long', () => {
    comeBack(store, 'playing', 12 * MINUTE, 1_020);
    expect(screen.getByRole('status').textContent).toMatch(/Time was paused.*was paused for 12 min/);
  });

  it.each([
    ['it was only for a moment', 'playing', 5_000, 1_000],
    ['another window kept time going', 'playing', 12 * MINUTE, 12 * MINUTE],
    ['it was paused before', 'paused', 12 * MINUTE, 1_000],
  ] as const)('given that %s, when a person comes back, then nothing is said', (_, mode, away, at) => {
    comeBack(store, mode, away, at);
    expect(screen.queryByRole('status')).toBeNull();
  });
});
