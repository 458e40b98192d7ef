/** When a company's people work: on the office curve, or in its own working hours. */
import { sumOf } from '../../../lib/format/numbers.ts';
import { CURVES } from '../load/curves.ts';
import { DAY, HOUR, type SimMs } from '../units.ts';
import { weeklyCurve, type WeeklyCurve } from './curve-hours.ts';
import { clockMs, DEFAULT_WORKING_HOURS, WEEKDAYS, type WorkingHours } from './working-hours.ts';

const WEEK = 7 * DAY;
/** Time 0 of `localMs` is a Thursday. */
const FIRST_MONDAY = -3 * DAY;
const TUESDAY = 1;

/** Our assumption of who still works outside working hours: as many as at night on the office curve. */
export const OFF_HOURS_SHARE = 0.05;

export const SHOP_CURVE = weeklyCurve('shop');

/** Times are those of `localMs`. */
export type WorkWeek = {
  /** The people at work. At `peak`, all of them are. */
  office: WeeklyCurve;
  peak: number;
  /** The value of each curve in the average working hour. */
  working: { office: number; shop: number; flat: number };
  /** The working day with which a typical outage begins: Tuesday, or else the next one. */
  day: { from: SimMs; to: SimMs };
  hoursPerDay: number;
  hoursPerWeek: number;
  /** Returns the working hours between two times. */
  workingHours: (from: SimMs, to: SimMs) => number;
};

const shiftsOf = ({ from, to, days }: WorkingHours) => {
  const ms = (clockMs(to) - clockMs(from) + DAY) % DAY || DAY;
  const starts = WEEKDAYS.map((_, i) => TUESDAY + i)
    .filter((day) => days.includes(WEEKDAYS[day % 7]))
    .map((day) => FIRST_MONDAY + day * DAY + clockMs(from));
  const workedUntil = (at: SimMs): SimMs =>
    sumOf(starts, (start) => {
      const weeks = Math.floor((at - start) / WEEK);
      return weeks * ms + Math.min(ms, at - start - weeks * WEEK);
    });
  return {
    day: { from: starts[0], to: starts[0] + ms },
    hoursPerDay: ms / HOUR,
    hoursPerWeek: (starts.length * ms) / HOUR,
    workingHours: (since: SimMs, until: SimMs) => (workedUntil(until) - workedUntil(since)) / HOUR,
  };
};

type Shifts = ReturnType<typeof shiftsOf>;

const weekOf = (shifts: Shifts, office: WeeklyCurve, peak: number): WorkWeek => {
  const { day, hoursPerDay } = shifts;
  const inWorkingHour = (curve: WeeklyCurve) => curve.hours(day.from + WEEK, day.to + WEEK) / hoursPerDay;
  return {
    ...shifts,
    office,
    peak,
    working: { office: inWorkingHour(office), shop: inWorkingHour(SHOP_CURVE), flat: 1 },
  };
};

const curveOf = ({ workingHours }: Shifts): WeeklyCurve => {
  const hours = (from: SimMs, to: SimMs) =>
    (OFF_HOURS_SHARE * (to - from)) / HOUR + (1 - OFF_HOURS_SHARE) * workingHours(from, to);
  return {
    at: (local) => (workingHours(local, local + 1) > 0 ? 1 : OFF_HOURS_SHARE),
    hours,
    average: hours(0, WEEK) / (WEEK / HOUR),
  };
};

const OFFICE_WEEK = weekOf(shiftsOf(DEFAULT_WORKING_HOURS), weeklyCurve('office'), CURVES.office.peak);

/** Every amount needs the week, and there are thousands in a plan. */
const KNOWN = new WeakMap<object, WorkWeek>();

/** Takes the figures of a datacenter. */
export const workWeekOf = ({ workingHours }: { workingHours?: WorkingHours | undefined } = {}): WorkWeek => {
  if (!workingHours) return OFFICE_WEEK;
  if (!KNOWN.has(workingHours)) {
    const shifts = shiftsOf(workingHours);
    KNOWN.set(workingHours, weekOf(shifts, curveOf(shifts), 1));
  }
  return KNOWN.get(workingHours)!;
};
