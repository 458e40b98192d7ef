/**
 * Holds frames back while a change is being written. A reload ends the worker and its unfinished writes, so a change
 * that was shown earlier could be lost.
 */
export type FrameGate = {
  /** Makes a change, and lets no frame out until the change is stored. */
  during: <T>(change: () => Promise<T>) => Promise<T>;
  /** Call when a frame is due. If it returns false, the frame is sent as soon as everything is stored. */
  letsFrameOut: () => boolean;
  /**
   * Resolves when the frame that is held back has been sent; null if none is. Requests wait for this, so that no answer
   * overtakes its frame, and a flood of actions cannot hold frames back forever.
   */
  heldFrame: () => Promise<void> | null;
};

export const createFrameGate = (sendFrame: () => void): FrameGate => {
  let unstored = 0;
  let held: Promise<void> | null = null;
  let release = () => {};
  return {
    during: async (change) => {
      unstored += 1;
      try {
        return await change();
      } finally {
        unstored -= 1;
        if (unstored === 0 && held !== null) {
          held = null;
          sendFrame();
          release();
        }
      }
    },
    letsFrameOut: () => {
      if (unstored > 0) held ??= new Promise((resolve) => (release = resolve));
      return unstored === 0;
    },
    heldFrame: () => held,
  };
};
