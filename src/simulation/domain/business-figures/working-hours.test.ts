import { expect, it } from 'vitest';
import { localMs } from '../load/curves.ts';
import { HOUR, MINUTE } from '../units.ts';
import { workingHoursIn } from './cost.ts';
import { workWeekOf } from './work-week.ts';
import { parseWorkingHours, workingHoursText, type WorkingHours } from './working-hours.ts';

const hoursOf = (text: string): WorkingHours => {
  const read = parseWorkingHours(text);
  if ('problem' in read) throw new Error(read.problem);
  return read.value;
};

it.each([
  ['Mon-Sat 5-22', 'Mon–Sat 05:00–22:00'],
  ['05:00 – 22:00', 'Mon–Fri 05:00–22:00'],
  ['6.30-15.15 h, Monday to Thursday', 'Mon–Thu 06:30–15:15'],
  ['weekdays from 6:30 am to 3 pm', 'Mon–Fri 06:30–15:00'],
  ['Sun-Thu 8-16', 'Mon–Thu, Sun 08:00–16:00'],
  ['sat & sun: 22-6', 'Sat, Sun 22:00–06:00'],
  ['12 am - 12 pm daily', 'Mon–Sun 00:00–12:00'],
  ['24/7', 'Mon–Sun 00:00–24:00'],
])('given "%s", then it reads as %s, which reads the same again', (typed, text) => {
  expect(workingHoursText(hoursOf(typed))).toBe(text);
  expect(hoursOf(text)).toEqual(hoursOf(typed));
});

it.each(['', 'Mon-Fri', '8-25', '8:75-17', '13 pm-15', '108-17', 'Mon-Fri 8-17, Sat 8-12', 'Someday 8-17'])(
  'given "%s", then it is refused with an example',
  (typed) => expect(parseWorkingHours(typed)).toEqual({ problem: expect.stringContaining('05:00–22:00') }),
);

it.each(['Mon-Sat 5-22', 'Fri-Sun 22:15-6', '24/7', 'Wed 9-9'])(
  'given the hours %s, then a week counts what a calendar does, minute by minute',
  (typed) => {
    const workingHours = hoursOf(typed);
    const { from, to, days } = workingHours;
    const isAtWork = (at: number) => {
      const dayOf = (ms: number) => days.some((day) => new Date(ms).toUTCString().startsWith(day));
      const clock = new Date(at).toISOString().slice(11, 16);
      if (from < to) return dayOf(at) && from <= clock && clock < to;
      return (clock >= from && dayOf(at)) || (clock < to && dayOf(at - 24 * HOUR));
    };
    const [week, start] = [workWeekOf({ workingHours }), localMs('2025-03-04T13:00:00')];
    let hours = 0;
    for (let at = start; at < start + 200 * HOUR; at += 15 * MINUTE) {
      expect(week.office.at(at)).toBe(isAtWork(at) ? 1 : 0.05);
      expect(week.workingHours(start, at)).toBeCloseTo(hours, 9);
      if (isAtWork(at)) hours += 0.25;
    }
  },
);

it('given ten days from a Tuesday morning, then they have eight office days, or nine days with Saturdays', () => {
  expect(workingHoursIn(240 * HOUR)).toBe(8 * 9);
  expect(workingHoursIn(240 * HOUR, { workingHours: hoursOf('Mon-Sat 5-22') })).toBe(9 * 17);
});
