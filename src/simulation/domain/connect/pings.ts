/**
 * A guest is pinged every whole simulated second (R-1904). Pings are not events: a virtual machine stores only its
 * `pingChanges`, which alternate between the times of a first lost ping and of the next reply.
 */
import { guestReplies, type PingedGuest } from '../hosts/ping.ts';
import { MINUTE, SECOND, type SimMs } from '../units.ts';

export const PING_WINDOW_MS = 2 * MINUTE;
/** This many changes are kept however old, so that the last three gaps stay known. */
const MIN_CHANGES = 8;

export const nextPingAt = (at: SimMs): SimMs => Math.ceil(at / SECOND) * SECOND;
export const lastPingAt = (at: SimMs): SimMs => Math.floor(at / SECOND) * SECOND;

/** Records that the guest starts or stops replying. Two changes between two pings cancel out. */
export const notePingChange = (changes: SimMs[], now: SimMs): void => {
  const at = nextPingAt(now);
  if (changes.at(-1) === at) changes.pop();
  else changes.push(at);
  while (changes.length > MIN_CHANGES && changes[1] <= now - PING_WINDOW_MS) changes.splice(0, 2);
};

export const hasPingChanged = (vm: PingedGuest & Pinged): boolean =>
  (vm.pingChanges.length % 2 === 0) !== guestReplies(vm);

/** From the first lost ping to the next reply. `to` is null until that reply. */
export type PingGap = { from: SimMs; to: SimMs | null; lost: number };

type Pinged = { pingChanges: readonly SimMs[] };

/** Returns the known gaps, oldest first. */
export const pingGapsOf = (vm: Pinged, now: SimMs): PingGap[] => {
  const { pingChanges: changes } = vm;

  const gaps: PingGap[] = [];
  for (let i = 0; i < changes.length && changes[i] <= now; i += 2) {
    const [from, end = Infinity] = changes.slice(i, i + 2);
    gaps.push({
      from,
      to: end <= now ? end : null,
      lost: (Math.min(end, lastPingAt(now) + SECOND) - from) / SECOND,
    });
  }
  return gaps;
};

export const isLostAt = (gaps: readonly PingGap[], at: SimMs): boolean =>
  gaps.some(({ from, to }) => from <= at && at < (to ?? Infinity));
