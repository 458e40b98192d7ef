/** Tells a returning user that simulated time stopped while no window was visible. Otherwise, the clock would look wrong. */
import { useEffect } from 'react';
import type { DatacenterState } from '../../console/store/datacenter-store.ts';
import { useStore } from '../../console/store/hooks.tsx';
import { formatDuration } from '../../lib/format/format.ts';
import { useNotify } from '../../console/ui/layout/notices.tsx';

/** Shorter interruptions are not reported. */
const MIN_REPORTED_MS = 10_000;

type Left = { wall: number; at: number };

const leave = ({ transport, at }: DatacenterState): Left | null =>
  transport.mode === 'playing' ? { wall: Date.now(), at } : null;

/** Returns how long simulated time was stopped, or null if another window kept it running or the absence was short. */
const stoppedMs = (left: Left, { at }: DatacenterState): number | null => {
  const away = Date.now() - left.wall;
  return away >= MIN_REPORTED_MS && at - left.at < away / 2 ? away : null;
};

export const useTimeAway = (): void => {
  const store = useStore();
  const notify = useNotify();
  useEffect(() => {
    let left: Left | null = null;
    let stop = () => {};
    const report = (from: Left) => {
      const ms = stoppedMs(from, store.getState());
      if (ms === null) return;
      const text = `Simulated time is paused while no window of the datacenter is visible. It was paused for ${formatDuration(ms)}.`;
      notify({ kind: 'info', title: 'Time was paused', text });
    };
    const onVisibilityChange = () => {
      stop();
      if (document.visibilityState === 'hidden') {
        left = leave(store.getState());
        return;
      }
      const from = left;
      left = null;
      if (from === null) return;
      // The next frame contains the current time.
      stop = store.subscribe((state, before) => {
        if (state.frames === before.frames) return;
        stop();
        report(from);
      });
    };
    document.addEventListener('visibilitychange', onVisibilityChange);
    return () => {
      stop();
      document.removeEventListener('visibilitychange', onVisibilityChange);
    };
  }, [store, notify]);
};
