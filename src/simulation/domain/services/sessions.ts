/** What an outage does to the connections of a service's users. See docs/services.md. */
import { sum } from '../../../lib/format/numbers.ts';
import { MINUTE, SECOND, type SimMs } from '../units.ts';
import { partsOf } from './parts.ts';
import type { ClientKind, MemberId, Service, ServiceInterval } from './service.ts';
import { isUnavailable, runsOf, type DownPeriod } from './intervals.ts';

/** Windows Server 2008 retransmits a packet for the last time after this long. */
const LAST_RETRY_MS = 15_500;

/** The mean time between two requests of a session: our own model. A browser keeps no connection open. */
const REQUEST_MS: Record<ClientKind, SimMs> = {
  documents: MINUTE,
  outlook: 30 * SECOND,
  sql: SECOND,
  'remote-desktop': SECOND,
  browser: Infinity,
  none: Infinity,
};

/** ASP.NET ends a session that has had no request for this long. */
const WEB_SESSION_MS = 20 * MINUTE;

/** Approximates e^-x by squaring, because Math.exp may differ between browsers in the last bit. */
const decay = (x: number): number => {
  let result = 1 / (1 + x / 1_048_576);
  for (let i = 0; i < 20; i += 1) result *= result;
  return result;
};

/** Returns the fraction of open connections that break in an outage after which the guest continues with its memory. */
export const brokenShare = (client: ClientKind, gapMs: SimMs): number =>
  1 - decay(Math.max(0, gapMs - LAST_RETRY_MS) / REQUEST_MS[client]);

/**
 * The downtime of a service's machines during its outage. Machines that went down before `from` had already lost their
 * sessions. `members`: the size of each of its parts.
 */
export type MemberLosses = {
  downs: readonly DownPeriod[];
  members: readonly number[];
  from: SimMs;
  now: SimMs;
};

/**
 * Returns the fraction of sessions that an outage breaks, and when the first one broke. Each machine of a part has an equal
 * share, and loses it only once. An interval names only one machine, so the service's own machines are counted from
 * `downs`.
 */
export const brokenSessionsIn = (
  service: Service,
  intervals: readonly ServiceInterval[],
  { downs, members, from, now }: MemberLosses,
): { share: number; since: SimMs } => {
  const { client, role, split, needs } = service;
  let first = now;
  if (client === 'none' || role) return { share: 0, since: first };
  const shareOf = ({ memory, since }: DownPeriod['cause'], to: SimMs) => {
    const gapMs = Math.min(to, now) - since;
    const share =
      memory || (client === 'browser' && gapMs >= WEB_SESSION_MS) ? 1 : brokenShare(client, gapMs);
    if (share > 0) first = Math.min(first, since);
    return share;
  };
  const kept = new Map<MemberId, number>();
  for (const { cause, to } of downs)
    if (cause.since >= from) kept.set(cause.member, (kept.get(cause.member) ?? 1) * (1 - shareOf(cause, to)));
  const empty = new Set(downs.map(({ cause }) => cause.member).filter((id) => !split && !kept.has(id)));
  const brokenIn = (part: readonly MemberId[], i: number): number => {
    const isIn = (id: MemberId) => !service.parts || part.includes(id);
    const shares = [...kept].flatMap(([id, share]) => (isIn(id) ? 1 - share : []));
    return sum(shares) / Math.max(1, shares.length, members[i] - [...empty].filter(isIn).length);
  };
  const own = Math.max(...partsOf(service).map(brokenIn));
  let needed = 0;
  // A session survives the outage of a needed service, unless it is a connection to that database.
  for (const { cause, through, lost, to } of client === 'sql' ? intervals : [])
    if (cause.kind === 'down' && through.length > 0 && cause.since >= from)
      needed = Math.max(needed, lost * shareOf(cause, to));
  // A web session also expires while its own server runs, if its user cannot work for that long.
  for (const run of client === 'browser' ? runsOf(intervals, isUnavailable) : []) {
    const [{ cause, through, from: seen }] = run;
    // The first interval may be clipped to a period, so the start of the cause is used where it applies.
    const isAtOnce =
      through.length === 1 && needs.some((it) => it.service === through[0] && it.holdsMs === 0);
    const began = isAtOnce ? cause.since : seen;
    if (began >= from && Math.min(run.at(-1)!.to, now) - began >= WEB_SESSION_MS)
      return { share: 1, since: Math.min(first, began) };
  }
  return { share: 1 - (1 - own) * (1 - needed), since: first };
};

const ATTEMPTS_MS = [0, 3 * SECOND, 9 * SECOND];
const GIVES_UP_MS = 21 * SECOND;

/**
 * Returns whether and when a connection that is opened during an outage succeeds or fails. Times count from the start
 * of the outage.
 */
export const newConnection = (openedAt: SimMs, gapMs: SimMs): { connects: boolean; at: SimMs } => {
  const attempt = ATTEMPTS_MS.find((ms) => openedAt + ms >= gapMs);
  return { connects: attempt !== undefined, at: openedAt + (attempt ?? GIVES_UP_MS) };
};

/** Whether every request survives an outage after which the guest continues with its memory. */
export const isOnlyDelayed = (client: ClientKind, gapMs: SimMs): boolean =>
  REQUEST_MS[client] === Infinity ? newConnection(0, gapMs).connects : gapMs <= LAST_RETRY_MS;

/** How long Windows waits for each attempt to resolve a name. */
export const NAME_WAITS_MS = [1, 1, 2, 4, 4].map((seconds) => seconds * SECOND);
