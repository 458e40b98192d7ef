/** A company's own working hours, and how people write them. See docs/prices.md. */
import { HOUR, MINUTE, type SimMs } from '../units.ts';

export const WEEKDAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'] as const;
export type Weekday = (typeof WEEKDAYS)[number];

/** Work begins at `from` on each of `days`. If `to` is not later, it ends on the next day. */
export type WorkingHours = { from: string; to: string; days: Weekday[] };

export const CLOCK_PATTERN = /^(([01]\d|2[0-3]):[0-5]\d|24:00)$/;

/** The working day of the office curve, which applies to a company without its own hours. */
export const DEFAULT_WORKING_HOURS: WorkingHours = { from: '08:30', to: '17:30', days: WEEKDAYS.slice(0, 5) };

export const clockMs = (clock: string): SimMs =>
  Number(clock.slice(0, 2)) * HOUR + Number(clock.slice(3)) * MINUTE;

/** Joins three or more days in a row, as in "Mon–Fri, Sun". */
const daysText = (days: readonly Weekday[]): string =>
  WEEKDAYS.map((day) => (days.includes(day) ? day : '|'))
    .join(' ')
    .split('|')
    .map((run) => run.split(' ').filter(Boolean))
    .flatMap((run) => (run.length > 2 ? `${run[0]}–${run.at(-1)}` : run))
    .join(', ');

export const workingHoursText = ({ from, to, days }: WorkingHours): string =>
  `${daysText(days)} ${from}–${to}`;

const TIME = String.raw`(\d{1,2})(?:[:.](\d\d))?\s*(am|pm|h)?`;
const TIMES = new RegExp(String.raw`(?:from\s+)?(?<!\d)${TIME}\s*-\s*${TIME}(?!\d)`);
const FULL_DAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];
const DAY_WORDS = new Map([
  ['', 'mon-fri'],
  ['weekdays', 'mon-fri'],
  ['daily', 'mon-sun'],
  ['every day', 'mon-sun'],
]);

const clockOf = (hour: string, minute = '00', half?: string): string | null => {
  const isOfHalf = half === 'am' || half === 'pm';
  if (isOfHalf && Number(hour) > 12) return null;
  const hours = isOfHalf ? (Number(hour) % 12) + (half === 'pm' ? 12 : 0) : Number(hour);
  const clock = `${String(hours).padStart(2, '0')}:${minute}`;
  return CLOCK_PATTERN.test(clock) ? clock : null;
};

const dayIndexOf = (word: string): number =>
  word.length < 2 ? -1 : FULL_DAYS.findIndex((day) => day.startsWith(word));

/** Reads days and ranges of days. A range may pass Sunday, as in "sun-thu". */
const daysIn = (text: string): Weekday[] | null => {
  const found = new Set<number>();
  for (const range of (DAY_WORDS.get(text) ?? text).replaceAll(/\s*-\s*/g, '-').split(/\s+/)) {
    const [first, last = first, ...more] = range.split('-').map(dayIndexOf);
    if (first < 0 || last < 0 || more.length > 0) return null;
    for (let step = 0; step <= (last - first + 7) % 7; step += 1) found.add((first + step) % 7);
  }
  return WEEKDAYS.filter((_, i) => found.has(i));
};

/** Reads working hours as people type them, such as "Mon-Sat 5-22", "6:30 am to 3 pm" or "24/7". */
export const parseWorkingHours = (typed: string): { value: WorkingHours } | { problem: string } => {
  const text = typed
    .toLowerCase()
    .replace(/^\s*24\s*[/x×]\s*7\s*$/, 'daily 0-24')
    .replaceAll(/[–—]|\bto\b|\buntil\b/g, '-');
  const times = TIMES.exec(text);
  const from = times && clockOf(times[1], times[2], times[3]);
  const to = times && clockOf(times[4], times[5], times[6]);
  if (!from || !to) return { problem: 'Enter when work begins and ends, such as Mon–Sat 05:00–22:00.' };
  const rest = text.replace(TIMES, ' ').replaceAll(/[,;.:&]|\band\b/g, ' ');
  const days = daysIn(rest.trim());
  return days
    ? { value: { from: from === '24:00' ? '00:00' : from, to, days } }
    : { problem: 'Enter one span of hours and its days, such as Mon–Fri, Sun 05:00–22:00.' };
};
