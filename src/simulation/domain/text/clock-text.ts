import { timeOfDay } from '../clusters/failback.ts';
import { DAY, type SimMs } from '../units.ts';

const two = (n: number): string => String(n).padStart(2, '0');

/** Formats an instant as the time of day, `08:01:13`, in a datacenter that began at `startsAt`. */
export const timeText = (startsAt: string, at: SimMs): string => {
  const seconds = Math.floor(((((timeOfDay(startsAt) + at) % DAY) + DAY) % DAY) / 1_000);
  return [seconds / 3_600, (seconds / 60) % 60, seconds % 60].map((part) => two(Math.floor(part))).join(':');
};

/** Days since the midnight before the start. */
export const dayOf = (startsAt: string, at: SimMs): number => Math.floor((timeOfDay(startsAt) + at) / DAY);

/** Like `timeText`, but says on which day if that is not the day of `now`: `22:00:00 yesterday`. */
export const dayTimeText = (startsAt: string, at: SimMs, now: SimMs): string => {
  const days = dayOf(startsAt, at) - dayOf(startsAt, now);
  const day =
    { [-1]: ' yesterday', 0: '', 1: ' tomorrow' }[days] ??
    (days < 0 ? `, ${-days} days ago` : `, in ${days} days`);
  return timeText(startsAt, at) + day;
};
