/** Throttles frames to the page's rendering speed, so that half of the main thread's time stays free for input. */
import type { Frame } from '../../simulation/protocol/frames.ts';

export type ThrottleClock = {
  now: () => number;
  /** Calls `act` after `ms`, and after all work that the current task triggers, even if `ms` is 0. */
  after: (ms: number, act: () => void) => void;
};

const wallClock: ThrottleClock = {
  now: () => performance.now(),
  after: (ms, act) => void setTimeout(act, ms),
};

/** Two seconds of frames. The limit is needed because timers in a background tab may fire only once a minute. */
const MAX_HELD = 20;

/** A render costs nearly the same however little has changed, and in a large datacenter every frame changes something. */
const LARGE = { vms: 2_000, everyMs: 500 };

type Page = { show: (frames: readonly Frame[]) => void; vms: () => number };

export type FrameThrottle = {
  take: (frame: Frame) => void;
  /** Call on the reply to an action of this window, whose result is in the held frames or the next one. */
  hurry: () => void;
};

/**
 * Passes frames to `show` immediately while rendering is cheap. After a slow render, frames are held for as long as it
 * took, then shown together. A large datacenter is shown twice a second.
 */
export const throttleFrames = (
  { show, vms }: Page,
  { now, after }: ThrottleClock = wallClock,
): FrameThrottle => {
  let held: Frame[] = [];
  let resting = false;
  let isEarly = false;
  let hurried: 'next frame' | 'held frames' | null = null;
  let shown = 0;
  let last: { epoch?: number; run?: number } | null = null;

  const showHeld = () => {
    const frames = held;
    held = [];
    resting = true;
    if (hurried === 'held frames') hurried = null;
    shown += 1;
    const [mine, began] = [shown, now()];
    /** Ends a wait, unless a later render has started its own. */
    const endAfter = (ms: number, end: () => void) =>
      after(ms, () => {
        if (mine !== shown) return;
        end();
        showIfDue();
      });
    isEarly = vms() >= LARGE.vms;
    if (isEarly) endAfter(LARGE.everyMs, () => (isEarly = false));
    show(frames);
    // The render that `show` triggers finishes before this callback.
    after(0, () => endAfter(now() - began, () => (resting = false)));
  };

  const mustWait = () => resting || (isEarly && hurried === null);

  const showIfDue = () => {
    if (held.length > 0 && !mustWait()) showHeld();
  };

  const hurry = () => {
    hurried = 'next frame';
    showIfDue();
  };

  const take = (frame: Frame) => {
    held.push(frame);
    // Another datacenter or a pause may be the last update for a while, so it is shown early.
    if (hurried !== null || frame.full || frame.transport.mode === 'paused') hurried = 'held frames';
    const run = frame.datacenter?.run ?? last?.run;
    const isJump = last !== null && last.epoch !== frame.epoch && last.run === run;
    last = { epoch: frame.epoch, run };
    // Responses about the new instant may follow immediately, and must not appear beside the old state.
    if (isJump) return showHeld();
    if (mustWait() && held.length < MAX_HELD) return;
    if (!frame.full) return showHeld();
    // A full frame was slow to receive, so the page handles input before it renders.
    resting = true;
    after(0, () => held.length > 0 && showHeld());
  };

  return { take, hurry };
};
