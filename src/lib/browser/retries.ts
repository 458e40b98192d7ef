/** Waiting, and trying again after a failure of the network. */

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Calls `load` until it no longer rejects with a `TypeError`, which is how browsers report a file that did not arrive. */
export const untilLoaded = async <T>(load: () => Promise<T>): Promise<T> => {
  for (let ms = 500; ; ms = Math.min(2 * ms, 10_000)) {
    try {
      return await load();
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      await pause(ms);
    }
  }
};
