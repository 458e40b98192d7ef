/** How the work of users rises and falls over a day, a week and a month. All figures are our own model. */
import { timeOfDay, twoDigitsAt } from '../clusters/failback.ts';
import { DAY, HOUR, type SimMs } from '../units.ts';

export const CURVE_KEYS = ['flat', 'office', 'shop', 'web', 'road', 'batch', 'post'] as const;
export type CurveKey = (typeof CURVE_KEYS)[number];

type Curve = {
  /** Multiples of the daily average; the value of hour n applies at n:30. */
  hours: readonly number[];
  peak: number;
  weekend: number;
};

const curve = (weekend: number, hours: readonly number[]): Curve => ({
  hours,
  peak: Math.max(...hours),
  weekend,
});

// prettier-ignore
export const CURVES: Record<CurveKey, Curve> = {
  flat: curve(1, [1]),
  office: curve(0.15, [0.15, 0.1, 0.1, 0.1, 0.1, 0.15, 0.3, 0.8, 1.6, 2.1, 2.2, 2, 1.5, 1.5, 2.1, 2.2, 2, 1.5, 0.8, 0.5, 0.4, 0.35, 0.3, 0.2]),
  shop: curve(1.1, [0.4, 0.25, 0.15, 0.15, 0.15, 0.2, 0.4, 0.7, 0.9, 1.1, 1.3, 1.5, 1.6, 1.5, 1.2, 1.1, 1.1, 1.2, 1.4, 1.7, 1.9, 1.8, 1.3, 0.7]),
  web: curve(1.2, [0.5, 0.35, 0.3, 0.3, 0.3, 0.4, 0.6, 0.8, 1.1, 1.5, 1.6, 1.4, 1.2, 1.2, 1.5, 1.7, 1.6, 1.3, 1, 0.9, 1, 1.3, 1.4, 0.95]),
  road: curve(0.9, [0.4, 0.3, 0.25, 0.25, 0.35, 0.6, 1, 1.6, 1.7, 1.3, 1.1, 1.1, 1.2, 1.2, 1.2, 1.3, 1.6, 1.8, 1.6, 1.2, 1, 0.8, 0.6, 0.5]),
  batch: curve(1, [1.8, 2.8, 3.2, 3.2, 2.8, 2, 0.9, 0.4, 0.3, 0.3, 0.3, 0.3, 0.3, 0.3, 0.3, 0.3, 0.3, 0.3, 0.4, 0.5, 0.6, 0.8, 1.1, 1.5]),
  post: curve(1, [0.3, 0.2, 0.2, 0.2, 0.2, 0.3, 0.6, 1, 1.2, 1.2, 1.3, 1.2, 1.1, 1.1, 1.2, 1.4, 1.8, 2, 1.7, 1.3, 1.3, 1.4, 1.2, 0.6]),
};

/** A remainder that is never negative, because charts also ask for times before the start. */
const modulo = (value: number, by: number): number => ((value % by) + by) % by;

/** Returns the multiple of the daily average at a time of day, interpolated linearly between hours. */
export const multiplierAt = (key: CurveKey, time: SimMs): number => {
  const { hours } = CURVES[key];
  const position = time / HOUR - 0.5;
  const hour = Math.floor(position);
  const [from, to] = [hours[modulo(hour, hours.length)], hours[modulo(hour + 1, hours.length)]];
  return from + (to - from) * (position - hour);
};

/** Days from 1 January 1970 to the first day of a month, which is counted from January of year 0. */
const firstDayOf = (months: number): number => {
  // Years begin in March here, so that the leap day is their last day.
  const year = Math.floor((months - 2) / 12);
  const leapDays = Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400);
  return 365 * year + leapDays + Math.floor((153 * modulo(months - 2, 12) + 2) / 5) - 719_468;
};

/** Milliseconds from 1970 to a local date and time `YYYY-MM-DDTHH:MM:SS`. The engine may not use `Date`. */
export const localMs = (local: string): number => {
  const year = 100 * twoDigitsAt(local, 0) + twoDigitsAt(local, 2);
  const [month, day] = [twoDigitsAt(local, 5), twoDigitsAt(local, 8)];
  return (firstDayOf(12 * year + month - 1) + day - 1) * DAY + timeOfDay(local);
};

const MONDAY = 0;
const SATURDAY = 5;
/** Monday is 0. Days count from 1 January 1970. */
export const weekdayOf = (day: number): number => modulo(day + 3, 7);
const AVERAGE_MONTH_DAYS = 30.436875;

/** Returns how many days of its month lie before a day. */
export const daysIntoMonth = (day: number): number => {
  const nearest = 12 * 1970 + Math.round(day / AVERAGE_MONTH_DAYS);
  return day - firstDayOf(firstDayOf(nearest) <= day ? nearest : nearest - 1);
};

/** Whether a day is one of the last two working days of its month. */
const isMonthEnd = (day: number): boolean => {
  // The nearest first of a month is enough, because only the four days before it can qualify.
  const next = firstDayOf(12 * 1970 + Math.round(day / AVERAGE_MONTH_DAYS));
  if (next <= day || weekdayOf(day) >= SATURDAY) return false;
  let workingDaysLeft = 0;
  for (let later = day + 1; later < next; later += 1) if (weekdayOf(later) < SATURDAY) workingDaysLeft += 1;
  return workingDaysLeft < 2;
};

export type Calendar = { time: SimMs; isWeekend: boolean; isMondayMorning: boolean; isMonthEnd: boolean };

/** `local` is a time as returned by `localMs`. */
export const calendarAt = (local: number): Calendar => {
  const day = Math.floor(local / DAY);
  const time = local - day * DAY;
  return {
    time,
    isWeekend: weekdayOf(day) >= SATURDAY,
    isMondayMorning: weekdayOf(day) === MONDAY && time >= 8 * HOUR && time < 11 * HOUR,
    isMonthEnd: isMonthEnd(day),
  };
};
