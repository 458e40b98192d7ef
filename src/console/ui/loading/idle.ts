/** The longest that `idle` waits for a busy page. */
const TIMEOUT_MS = 2_000;

export const idle = (): Promise<void> =>
  new Promise((resolve) => {
    if ('requestIdleCallback' in globalThis) requestIdleCallback(() => resolve(), { timeout: TIMEOUT_MS });
    else setTimeout(resolve, 100);
  });
