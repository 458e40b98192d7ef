import type { SimMs } from '../../../domain/units.ts';

/** The LooksAlivePollInterval of Windows Server 2008. */
const LOOKS_ALIVE_MS = 5_000;

/**
 * Returns the time of the first LooksAlive check at or after `now`. Checks run every five seconds from `onlineAt`, and
 * are calculated rather than polled.
 */
export const nextLooksAliveAt = (onlineAt: SimMs, now: SimMs): SimMs =>
  onlineAt + Math.max(1, Math.ceil((now - onlineAt) / LOOKS_ALIVE_MS)) * LOOKS_ALIVE_MS;
