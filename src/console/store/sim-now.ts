import type { SimMs } from '../../simulation/domain/units.ts';
import type { DatacenterState } from './datacenter-store.ts';

/** The longest time between two renders during playback (`frame-throttle.ts`). */
const LONGEST_GAP_MS = 500;

type Clocks = Pick<DatacenterState, 'at' | 'receivedAt' | 'transport'>;

/**
 * Extrapolates the simulated time from the last frame at the achieved speed, but no further than the next frame can be.
 * Returns exactly the frame's time when paused.
 */
export const simNow = ({ at, receivedAt, transport }: Clocks, wallNow: number): SimMs => {
  if (transport.mode === 'paused') return at;
  const elapsed = Math.min(Math.max(0, wallNow - receivedAt), LONGEST_GAP_MS);
  return at + elapsed * transport.reached;
};

/** Returns a `simNow` that never runs backward during playback. A pause, a jump or another datacenter resets it. */
export const createAnimationClock = (): ((
  state: Clocks & Pick<DatacenterState, 'epoch'>,
  wallNow: number,
) => SimMs) => {
  let shown = 0;
  let epoch: number | undefined;
  return (state, wallNow) => {
    const now = simNow(state, wallNow);
    const follows = state.transport.mode === 'playing' && state.epoch === epoch;
    epoch = state.epoch;
    shown = follows ? Math.max(shown, now) : now;
    return shown;
  };
};
