/** The hours in which a group may go back to a preferred owner, in the cluster's local time. */
import { DAY, HOUR, type SimMs } from '../units.ts';

/** Full hours, 0 to 23. A start after the end spans midnight; equal values mean that single hour. */
export type FailbackWindow = { start: number; end: number };

const ZERO = 48;

/** Reads two digits. Every point of every backup needs the time of day, and splitting the text took half of a recovery. */
export const twoDigitsAt = (text: string, at: number): number =>
  10 * (text.charCodeAt(at) - ZERO) + text.charCodeAt(at + 1) - ZERO;

/** Milliseconds since midnight, of a local date and time `YYYY-MM-DDTHH:MM:SS`. */
export const timeOfDay = (local: string): SimMs =>
  twoDigitsAt(local, 11) * HOUR + (twoDigitsAt(local, 14) * 60 + twoDigitsAt(local, 17)) * 1_000;

const sinceOpening = ({ start }: FailbackWindow, time: SimMs): SimMs => (time + DAY - start * HOUR) % DAY;

/** The window includes its start and excludes its end. `time` counts from midnight, and may exceed a day. */
export const isWindowOpen = (window: FailbackWindow, time: SimMs): boolean => {
  const hours = window.start === window.end ? 1 : (window.end - window.start + 24) % 24;
  return sinceOpening(window, time) < hours * HOUR;
};

/** Returns the time until the window next opens; never 0. */
export const untilNextOpening = (window: FailbackWindow, time: SimMs): SimMs =>
  DAY - sinceOpening(window, time);
