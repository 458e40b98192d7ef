/** The day and the time of the exercise. */
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import { dayOf, timeText } from '../../../simulation/domain/text/clock-text.ts';
import { DAY, type SimMs } from '../../../simulation/domain/units.ts';
import type { TabletopStep } from './tabletop.ts';

type Start = Pick<TabletopStep, 'startsAt' | 'firstWeekday' | 'failsAt'>;

const WEEKDAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];

/** `ms` counts from the disaster, which is on day 1. */
export const clockAt = ({ startsAt, firstWeekday, failsAt }: Start, ms: SimMs) => {
  const days = dayOf(startsAt, failsAt + ms);
  const weekday = WEEKDAYS[(firstWeekday + days) % 7];
  return {
    time: timeText(startsAt, failsAt + ms).slice(0, 5),
    weekday,
    day: days - dayOf(startsAt, failsAt) + 1,
  };
};

/** Returns when each day begins, up to `untilMs`. */
export const midnightsUntil = (start: Start, untilMs: SimMs): SimMs[] => {
  const [hours, minutes] = clockAt(start, 0).time.split(':').map(Number);
  const first = DAY - ((60 * hours + minutes) * DAY) / 1_440;
  return Array.from({ length: Math.max(0, Math.ceil((untilMs - first) / DAY)) }, (_, i) => first + i * DAY);
};

/** The second figure beside the news: for how long which services have been down. */
export const waitAt = ({ ours: { cells } }: TabletopStep, ms: SimMs) => {
  const down = cells.filter(({ downtimeMs }) => (downtimeMs ?? Infinity) > ms).length;
  const some = down === 0 ? 'since the disaster' : `with ${down} of ${cells.length} services down`;
  return {
    value: spanText(Math.max(0, ms)),
    label: down === cells.length ? 'without any service' : some,
    isBad: down > 0,
  };
};
