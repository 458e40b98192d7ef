/**
 * Connects to the learning platform that shows this page, by SCORM 1.2. The loader and the app each bundle this file,
 * so it imports nothing.
 */

/** The standard has the platform answer with "true" or "false". Some answer with a boolean. */
type Outcome = string | boolean;

export type Platform = {
  LMSInitialize: (empty: '') => Outcome;
  LMSGetValue: (element: string) => string;
  LMSSetValue: (element: string, value: string) => Outcome;
  LMSCommit: (empty: '') => Outcome;
  LMSFinish: (empty: '') => Outcome;
};

export const isAccepted = (outcome: Outcome): boolean => String(outcome) === 'true';

/** A session may begin only once, so both bundles keep it on the window. */
const SESSION = Symbol.for('failover-lab platform');

/** Reading a window of another origin throws. */
const ownPlatformOf = (frame: Window): Platform | null => {
  try {
    const api = Reflect.get(frame, 'API') as Platform | undefined;
    return typeof api?.LMSInitialize === 'function' ? api : null;
  } catch {
    return null;
  }
};

const platformAbove = (frame: Window | null): Platform | null =>
  frame && (ownPlatformOf(frame) ?? (frame.parent === frame ? null : platformAbove(frame.parent)));

/** Formats a duration as HH:MM:SS. */
const timespan = (ms: number): string =>
  [ms / 3_600_000, (ms / 60_000) % 60, (ms / 1000) % 60]
    .map((part) => String(Math.floor(part)).padStart(2, '0'))
    .join(':');

const beginSession = (): Platform | null => {
  const platform = platformAbove(window) ?? platformAbove((window.top?.opener ?? null) as Window | null);
  // After a reload of the frame alone, a platform may refuse a second session, and still name the learner.
  if (!platform || !isAccepted(platform.LMSInitialize(''))) return platform;
  const finish = () => {
    platform.LMSSetValue('cmi.core.session_time', timespan(performance.now()));
    platform.LMSFinish('');
  };
  addEventListener('pagehide', finish, { once: true });
  return platform;
};

/** Returns the platform, or null without one. The first call begins the session, which ends with the page. */
export const findPlatform = (): Platform | null => {
  if (!(SESSION in window)) Reflect.set(window, SESSION, beginSession());
  return Reflect.get(window, SESSION) as Platform | null;
};

export const findLearnerId = (): string | undefined =>
  findPlatform()?.LMSGetValue('cmi.core.student_id') || undefined;
